// Only tsc reads this file. Its twin types.cts checks CommonJS.
import session from 'express-session';
import { StatorStore, type StatorStoreOptions } from 'stator-express-session';

const options: StatorStoreOptions = { endpoints: ['a', 'b'], ca: Buffer.from(''), headers: {}, maxIdle: 1, timeout: 1 };
const store = new StatorStore(options);
await store.check();
session({ store, secret: 'test' });
store.get('id', (error, data) => console.log(error?.message, data?.cookie.originalMaxAge));

// @ts-expect-error: the endpoints are required
new StatorStore({ prefix: 'shop/' });
