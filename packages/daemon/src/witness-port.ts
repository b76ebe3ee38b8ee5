/** Connects the manager to the witness clients, which are loaded only in a cluster that has a witness. */
import type { OpenWitnessPort } from '@nyx/crm';

export const openWitnessPort: OpenWitnessPort = async (location, credentials) => {
  const { openWitness, proveStore } = await import('@nyx/witness');
  const store = openWitness(location, credentials);
  return { ...store, prove: (key) => proveStore(store, key) };
};
