import { expect, it } from 'vitest';
import { deviceHostNames, namesOutsideHostsFile } from './device-host-names.ts';

it.each<[string, Record<string, unknown>, string[]]>([
  ['a name', { ip: 'bmc1.example.org', username: 'admin' }, ['bmc1.example.org']],
  ['a short name under the older parameter', { ipaddr: 'bmc1' }, ['bmc1']],
  ['no address', { ip: '10.0.9.1', ipaddr: 'fd00::1', proxy: 'http://[fd00::2]:3128', host: 'fe80::1%eth0' }, []],
  ['the host of a URL, without its user', { 'auth-url': 'https://me:pw@keystone:5000/v3' }, ['keystone']],
  ['no path', { redfish_uri: '/redfish/v1', ip: '/run/socket' }, []],
  ['each name of a list', { ping_targets: '10.0.0.1, inet6:router,gw' }, ['router', 'gw']],
  ['no secret', { ip: { secret: 'bmc' } }, []],
  ['a plug only with port_as_ip', { plug: 'guest' }, []],
  ['a plug with port_as_ip', { plug: 'bmc1', port_as_ip: '1' }, ['bmc1']],
])('the host names of a fence device include %s', (_, parameters, expected) => {
  expect(deviceHostNames(parameters)).toEqual(expected);
});

it('a name needs a name server unless a line of /etc/hosts lists exactly that name', () => {
  const hosts = '10.0.9.1\tBMC1.example.org bmc1 # bmc2\n#10.0.9.3 bmc3\n10.0.9.4 bmc4.example.org\nADDRESS bmc5\n';
  const names = ['bmc1.example.org', 'Bmc1', 'bmc2', 'bmc3', 'bmc4', 'bmc5'];
  expect(namesOutsideHostsFile(names, hosts)).toEqual(['bmc2', 'bmc3', 'bmc4', 'bmc5']);
});
