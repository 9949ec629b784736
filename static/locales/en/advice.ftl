# Warnings about settings, which only the workbench shows.

advice-check = This timeout is longer than the health check interval ({ $interval }), so checks can overlap.
advice-check-trip = This timeout is shorter than the average round trip ({ $trip }), so healthy backends will fail their health checks.
advice-election = The election timeout is shorter than the average round trip ({ $trip }), so candidates may time out before their votes arrive.
advice-heartbeat = The election timeout should be longer than the heartbeat interval ({ $heartbeat }). Otherwise, followers start elections while the leader is healthy.
advice-load = The load is { $load } times the servers' capacity, so they cannot keep up.
advice-range = The maximum election timeout is less than the minimum.
advice-timeout = This timeout is shorter than the average round trip ({ $trip }), so most requests will time out.
