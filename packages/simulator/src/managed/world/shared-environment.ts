/** An environment for simulations that replay the same beginning many times. */
import { cachingEnvironment, type Environment } from '@nyx/crm/core';

const PLANS_MAX = 2000;

/** Returns an environment that caches parsed configurations and plans. This is safe because the scheduler is pure. */
export function sharedEnvironment(): Environment {
  const environment = cachingEnvironment();
  const plans = new Map<string, ReturnType<Environment['schedule']>>();
  return {
    ...environment,
    schedule(model) {
      const key = JSON.stringify(model);
      const plan = plans.get(key) ?? environment.schedule(model);
      plans.delete(key);
      plans.set(key, plan);
      if (plans.size > PLANS_MAX) plans.delete(plans.keys().next().value ?? key);
      return plan;
    },
  };
}
