using System.Net;
using System.Threading.RateLimiting;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>Sign-in and requests are bounded (S12).</summary>
[Trait("Database", "Both")]
public sealed class ThrottleTests(ThrottleTests.ProxiedServer proxied) : IClassFixture<ThrottleTests.ProxiedServer>
{
    [Fact]
    public async Task S12_wrong_passwords_make_only_their_sender_wait()
    {
        using var held = proxied.Clock.Hold();
        using var stranger = proxied.Anonymous();
        for (var attempt = 0; attempt < SignInThrottle.Free; attempt++)
        {
            (await Try(stranger, Tenant.Member, "10.0.0.1")).Expect(HttpStatusCode.Unauthorized, "sign-in.wrong");
        }

        var reply = (await Try(stranger, Tenant.Member, "10.0.0.1")).Expect(
            HttpStatusCode.TooManyRequests,
            "sign-in.too-many"
        );
        Assert.Equal("2", reply.Header("Retry-After"));
        (await Try(stranger, Tenant.Spare, "10.0.0.1")).Expect(HttpStatusCode.Unauthorized);
        using var member = proxied.Anonymous();
        (await Try(member, Tenant.Member, "10.0.0.2", Person.Password)).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task S12_a_device_that_the_member_has_used_gets_in_from_the_very_address_of_a_guesser()
    {
        using var held = proxied.Clock.Hold();
        using var member = await proxied.SignInAsync(Tenant.NonRegistered);
        using var stranger = proxied.Anonymous();
        for (var attempt = 0; attempt < SignInThrottle.Free; attempt++)
        {
            await Try(stranger, Tenant.NonRegistered);
        }

        (await Try(stranger, Tenant.NonRegistered, null, Person.Password)).Expect(HttpStatusCode.TooManyRequests);
        (await member.PostAsync("/api/sign-out")).Expect(HttpStatusCode.NoContent);
        (await Try(member, Tenant.NonRegistered, null, Person.Password)).Expect(HttpStatusCode.OK);

        // Another's device is as strange as any.
        using var other = await proxied.SignInAsync(Tenant.Spare);
        (await Try(other, Tenant.NonRegistered, null, Person.Password)).Expect(HttpStatusCode.TooManyRequests);

        // It stays the member's own when they change the password with it.
        const string Next = "mopelirazu-74-hafe";
        (await member.PostAsync("/api/password", $$"""{"current":"{{Person.Password}}","next":"{{Next}}"}""")).Expect(
            HttpStatusCode.NoContent
        );
        (await member.PostAsync("/api/sign-out")).Expect(HttpStatusCode.NoContent);
        (await Try(member, Tenant.NonRegistered, null, Next)).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task S12_who_goes_on_guessing_waits_longer_each_time_and_never_longer_than_a_minute()
    {
        using var held = proxied.Clock.Hold();
        using var caller = proxied.Anonymous();
        var waits = new List<int>();
        for (var attempt = 0; attempt < SignInThrottle.Free + 7; attempt++)
        {
            (await Try(caller, Tenant.Member, "10.0.0.3")).Expect(HttpStatusCode.Unauthorized);
            if (attempt >= SignInThrottle.Free - 1)
            {
                waits.Add(
                    int.Parse(
                        (await Try(caller, Tenant.Member, "10.0.0.3"))
                            .Expect(HttpStatusCode.TooManyRequests)
                            .Header("Retry-After")!,
                        null
                    )
                );
                proxied.Clock.Advance(TimeSpan.FromSeconds(waits[^1]));
            }
        }

        Assert.Equal([2, 4, 8, 16, 32, 60, 60, 60], waits);
        (await Try(caller, Tenant.Member, "10.0.0.3", Person.Password)).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task S12_many_guesses_at_once_are_no_way_round_the_wait()
    {
        using var held = proxied.Clock.Hold();
        using var caller = proxied.Anonymous();
        var replies = await Task.WhenAll(Enumerable.Range(0, 40).Select(_ => Try(caller, Tenant.Member, "10.0.0.4")));
        Assert.Equal(SignInThrottle.Free, replies.Count(static reply => reply.Status == HttpStatusCode.Unauthorized));
        Assert.Equal(
            40 - SignInThrottle.Free,
            replies.Count(static reply => reply.Status == HttpStatusCode.TooManyRequests)
        );
    }

    [Fact]
    public async Task S12_a_flood_from_one_address_takes_few_places_and_known_devices_wait_behind_no_stranger()
    {
        await using var hub = await Hub.StartAsync(static settings =>
        {
            settings.SignInsPerAddress = 1_000;
            settings.Proxies = [new IPNetwork(IPAddress.Loopback, 32)];
        });
        using var member = await hub.Server.SignInAsync(Tenant.Member);
        using var stranger = hub.Server.Anonymous();
        var throttle = hub.Server.Services.GetRequiredService<SignInThrottle>();
        var flood = Enumerable
            .Range(0, SignInThrottle.MaxPlaces + SignInThrottle.MaxLine)
            .Select(_ => throttle.PlaceAsync("10.0.0.1", device: null, default))
            .ToList();
        Assert.Equal(SignInThrottle.MaxPlaces, flood.Count(static place => place.IsCompleted));
        Assert.Equal(
            "1",
            (await Try(stranger, Tenant.Spare, "10.0.0.1"))
                .Expect(HttpStatusCode.ServiceUnavailable, "hub.busy")
                .Header("Retry-After")
        );
        (await Try(stranger, Tenant.Spare, "10.0.0.2")).Expect(HttpStatusCode.Unauthorized);

        // Every turn of strangers is taken, and one more waits.
        var turns = new List<Task<RateLimitLease>>();
        do
        {
            turns.Add(throttle.TurnAsync(known: false, default).AsTask());
        } while (turns[^1].IsCompleted);
        (await Try(member, Tenant.Member, "10.0.0.1", Person.Password)).Expect(HttpStatusCode.OK);
        Assert.False(turns[^1].IsCompleted);
        (await flood[0]).Dispose();
        Assert.Null((await flood[SignInThrottle.MaxPlaces].WaitAsync(Timing.Hang)).Refusal);
        Assert.False(flood[SignInThrottle.MaxPlaces + 1].IsCompleted);
    }

    [Fact]
    public async Task An_attempt_that_has_stood_in_line_too_long_is_told_to_come_again_and_is_not_counted()
    {
        var clock = new FakeClock();
        using var throttle = new SignInThrottle(
            new WebSettings { SignInsPerAddress = SignInThrottle.MaxPlaces + 1 },
            clock
        );
        var places = await Task.WhenAll(Enumerable.Range(0, SignInThrottle.MaxPlaces).Select(_ => PlaceAsync()));
        var late = PlaceAsync();

        clock.Advance(SignInThrottle.Patience);

        Assert.Equal("hub.busy", (await late).Refusal?.Rule);
        Array.ForEach(places, static place => place.Dispose());
        Assert.Null((await PlaceAsync()).Refusal);
        Assert.Equal("sign-in.too-many", (await PlaceAsync()).Refusal?.Rule);

        Task<SignInPlace> PlaceAsync() => throttle.PlaceAsync("10.0.0.1", device: null, default).WaitAsync(Timing.Hang);
    }

    [Fact]
    public async Task Too_many_attempts_from_one_address_wait_whatever_the_number()
    {
        await using var hub = await Hub.StartAsync(static settings => settings.SignInsPerAddress = 2);
        using var caller = hub.Server.Anonymous();
        await Try(caller, Tenant.Member);
        await Try(caller, Tenant.Spare);
        (await Try(caller, Tenant.Officer)).Expect(HttpStatusCode.TooManyRequests, "sign-in.too-many");
    }

    [Fact]
    public async Task A_claimed_address_does_not_escape_the_throttle()
    {
        await using var hub = await Hub.StartAsync(static settings => settings.SignInsPerAddress = 1);
        using var caller = hub.Server.Anonymous();
        await Try(caller, Tenant.Member, "10.0.0.1");
        (await Try(caller, Tenant.Spare, "10.0.0.2")).Expect(HttpStatusCode.TooManyRequests);
    }

    [Fact]
    public async Task A_trusted_proxy_may_tell_the_address()
    {
        await using var hub = await Hub.StartAsync(static settings =>
        {
            settings.SignInsPerAddress = 1;
            settings.Proxies = [new IPNetwork(IPAddress.Loopback, 32)];
        });
        using var caller = hub.Server.Anonymous();
        await Try(caller, Tenant.Member, "10.0.0.1");
        (await Try(caller, Tenant.Spare, "10.0.0.2")).Expect(HttpStatusCode.Unauthorized);
        (await Try(caller, Tenant.Spare, "10.0.0.2")).Expect(HttpStatusCode.TooManyRequests);
    }

    [Fact]
    public async Task One_sessions_flood_of_requests_is_bounded()
    {
        await using var hub = await Hub.StartAsync(static settings => settings.RequestsPerMinute = 5);
        using var caller = hub.Server.Anonymous();
        var replies = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => caller.GetAsync("/api/rules")));
        Assert.Contains(replies, static reply =>
            reply.Status == HttpStatusCode.TooManyRequests && reply.Rule == "request.too-many"
        );
        Assert.Contains(replies, static reply => reply.Status == HttpStatusCode.OK);
    }

    private static Task<Reply> Try(HubCaller caller, Person person, string? claimed = null, string password = "wrong")
    {
        var request = new HttpRequestMessage(HttpMethod.Post, "/api/sign-in")
        {
            Content = HubCaller.Json($$"""{"number":"{{person.Number}}","password":"{{password}}"}"""),
        };
        if (claimed is not null)
        {
            request.Headers.Add("X-Forwarded-For", claimed);
        }

        return caller.SendAsync(request);
    }

    /// <summary>Believes the address that a request claims, so each test can be somebody else.</summary>
    public sealed class ProxiedServer : HubServer
    {
        public ProxiedServer() => Settings.Proxies = [new IPNetwork(IPAddress.Loopback, 32)];
    }

    private sealed class Hub(HubServer server) : IAsyncDisposable
    {
        public HubServer Server => server;

        public static async Task<Hub> StartAsync(Action<WebSettings> configure)
        {
            var server = new HubServer { Adjust = PatientSignIns.Add };
            configure(server.Settings);
            await server.InitializeAsync();
            return new Hub(server);
        }

        public async ValueTask DisposeAsync() => await server.DisposeAsync();
    }
}
