// Only tsc reads this file. Its twin types.cts checks CommonJS.
import session from 'express-session';
import { StatorStore, type StatorStoreOptions } from 'stator-express-session';

const options: StatorStoreOptions = { endpoints: ['a', 'b'], ca: Buffer.from(''), headers: {}, maxIdle: 1, timeout: 1 };
const store = new StatorStore(options);
await store.check();
session({ store, secret: 'test' });
store.get('id', (error, data) => console.log(error?.message, data?.cookie.originalMaxAge));

const followed = new StatorStore({ endpoints: 'a', caFile: 'ca.crt', userOf: (data) => data.passport?.user });
const found = await followed.get('id');
if (found) await followed.set('id', found).then(() => followed.touch('id', found));
await followed.destroy('id').then(() => followed.clear());
const counts: number[] = [await followed.length(), (await followed.all()).length, await followed.destroyAllOf(42)];
followed.destroyAllOf({ toJSON: () => 'ada' }, { except: 'id' }, (error, count) => counts.push(count ?? 0));

// @ts-expect-error: a user is an ID
followed.destroyAllOf({ name: 'ada' });
// @ts-expect-error: the endpoints are required
new StatorStore({ prefix: 'shop/' });
