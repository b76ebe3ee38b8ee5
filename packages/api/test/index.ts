/** Fixtures exported for the tests of the API's clients. */
export { apiFixture, CERTIFICATE_SOURCE, noRegistry, TEST_LISTENER } from './fixtures.ts';
export * as recoveries from './recoveries.ts';
export { ScriptedCluster } from './scripted-cluster.ts';
export { scriptedEquipment } from './scripted-equipment.ts';
export * as statuses from './statuses.ts';
