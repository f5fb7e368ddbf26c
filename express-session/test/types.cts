import session = require('express-session');
import stator = require('stator-express-session');

session({ store: new stator.StatorStore({ endpoints: 'a' }), secret: 'test' });
