# Sends a UDP flood, and prints the number of datagrams per second that it achieved. See flood.ts.
#
#   flood-sender.pl INTERFACE SECONDS RATE PAYLOAD_HEX SOURCE:PORT:TARGET:PORT...
#
# This is Perl because Node.js cannot set these socket options. With UDP segmentation offload, one system call sends
# many datagrams, which leaves the CPUs to the nodes.
use strict;
use warnings;
use Socket;

use constant { IP_TRANSPARENT_OPTION => 19, BINDTODEVICE_OPTION => 25, UDP_SEGMENT_OPTION => 103 };

my ($interface, $seconds, $rate, $hex, @routes) = @ARGV;
my $payload = pack 'H*', $hex;
my $segments = length $payload > 1000 ? 32 : 64;
my $batch = $payload x $segments;

sub open_flow {
  my ($source, $source_port, $target, $target_port) = split /:/, shift;
  socket(my $socket, AF_INET, SOCK_DGRAM, 0) or die "socket: $!\n";
  setsockopt($socket, 0, IP_TRANSPARENT_OPTION, 1) or die "IP_TRANSPARENT: $!\n";
  setsockopt($socket, SOL_SOCKET, BINDTODEVICE_OPTION, "$interface\0") or die "SO_BINDTODEVICE: $!\n";
  setsockopt($socket, 17, UDP_SEGMENT_OPTION, length $payload) or die "UDP_SEGMENT: $!\n";
  bind($socket, sockaddr_in($source_port, inet_aton($source))) or die "bind to $source: $!\n";
  return [$socket, scalar sockaddr_in($target_port, inet_aton($target))];
}

# Debian's minimal Perl has no Time::HiRes.
sub uptime {
  open my $file, '<', '/proc/uptime' or die "/proc/uptime: $!\n";
  return (split ' ', <$file>)[0];
}

my @flows = map { open_flow($_) } @routes;
my ($start, $batches) = (uptime(), 0);
while ((my $elapsed = uptime() - $start) < $seconds) {
  my $due = $rate * ($elapsed + 0.01) / $segments - $batches;
  select undef, undef, undef, 0.002 if $due < 1;
  for (1 .. ($due > 32 ? 32 : $due)) {
    my ($socket, $target) = @{ $flows[$batches++ % @flows] };
    send($socket, $batch, 0, $target) or die "send: $!\n";
  }
}
printf "%d\n", $batches * $segments / $seconds;
