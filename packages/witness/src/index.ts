/** Clients for the stores that can hold a witness record. See `docs/reference/witness-stores.md`. */
export { openWitness } from './client/open-witness.ts';
export { proveStore } from './client/proof.ts';
export type { StoreLocation, WitnessStore } from './client/store.ts';
