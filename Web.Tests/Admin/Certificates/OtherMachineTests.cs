using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Silo.Commands;
using Silo.Hosting;
using Web.Tests.Support;
using static System.Net.HttpStatusCode;

namespace Web.Tests.Admin;

/// <summary>What a phone meets at a hub with no setting. The hub listens on loopback, and is told that requests came by the network.</summary>
[Trait("Category", "Slow")]
public sealed class OtherMachineTests : IAsyncLifetime
{
    private StartedHub Hub { get; } = new();

    private Uri Links => Hub.Get<IOptions<InboxOptions>>().Value.Url;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Hub.DisposeAsync();

    [Fact]
    public async Task Another_machine_is_led_to_https_and_gets_only_secure_cookies()
    {
        var phone = await StartAsync();
        await Hub.AddTenantAsync();

        Assert.Equal($"{Hub.Secure}/join?a=b", (await phone.GetAsync($"{Hub.Plain}/join?a=b")).Header("Location"));
        var credentials = new { Tenant.Member.Number, Person.Password };
        (await phone.PostAsync($"{Hub.Plain}/api/sign-in", credentials)).Expect(TemporaryRedirect);
        Assert.Empty(phone.Cookies.GetAllCookies());
        (await phone.GetAsync($"{Hub.Plain}/health/live")).Expect(OK);

        await phone.SignInAsync(Hub.Secure, Tenant.Member);
        Assert.All(phone.Cookies.GetAllCookies(), static cookie => Assert.True(cookie.Secure, cookie.Name));
        Assert.Equal(
            ["everybodyAfterWarning", Hub.Secure, Hub.Secure],
            (await phone.GetAsync($"{Hub.Secure}/api/https")).Json.EnumerateObject().Select(static it => $"{it.Value}")
        );
    }

    [Fact]
    public async Task Plain_http_is_served_once_it_has_been_chosen()
    {
        var phone = await StartAsync(static it => it with { PlainHttp = true });

        (await phone.GetAsync($"{Hub.Plain}/api/https")).Expect(OK);
    }

    [Fact]
    public async Task An_http_url_does_not_choose_plain_http()
    {
        var phone = await StartAsync(static it => it with { Url = new Uri("http://hub.test:5080") });

        Assert.Equal("https://hub.test:5080/a", (await phone.GetAsync($"{Hub.Plain}/a")).Header("Location"));
        Assert.Equal(new Uri("https://hub.test:5080"), (Hub.Settings with { Listen = IPAddress.Any }).Address);
        var proxied = Hub.Settings with { Proxies = [IPNetwork.Parse("10.0.0.1/32")] };
        Assert.Equal(
            ExitCode.BadOption,
            (await Assert.ThrowsAsync<CommandException>(() => HubHost.RunAsync(proxied, default))).ExitCode
        );
    }

    [Theory]
    [InlineData("127.0.0.1/32", "https://hub.test", OK)]
    [InlineData("10.0.0.1/32", "https://hub.test", TemporaryRedirect)]
    [InlineData("10.0.0.1/32", null, Forbidden)]
    public async Task Behind_a_proxy_only_it_and_probes_and_collectors_use_plain_http(
        string proxy,
        string? url,
        HttpStatusCode status
    )
    {
        var caller = await StartAsync(it =>
            it with
            {
                Proxies = [IPNetwork.Parse(proxy)],
                Url = url is null ? null : new Uri(url),
            }
        );
        caller.Headers["X-Forwarded-For"] = "192.0.2.9";

        (await caller.GetAsync($"{Hub.Plain}/api/https")).Expect(status);
        (await caller.GetAsync($"{Hub.Plain}/health/live")).Expect(OK);
        (await caller.GetAsync($"{Hub.Plain}/metrics")).Expect(Unauthorized);
    }

    [Fact]
    public async Task Links_in_messages_lead_where_the_top_secretarys_qr_codes_do_also_after_a_restart()
    {
        var caller = await StartAsync();
        await Hub.AddTenantAsync();
        var before = Links;
        await InviteAsync(Tenant.Officer, $"https://elsewhere.test:{Hub.Port}");
        Assert.Equal(before, Links);

        var printed = new Uri(await InviteAsync(Tenant.OfficerAbove, Hub.Secure));

        Assert.Equal(new Uri(Hub.Secure), printed);
        await StartAsync();
        Assert.Equal(printed, Links);

        async Task<string> InviteAsync(Person officer, string origin)
        {
            await caller.SignInAsync(origin, officer);
            var view = (await caller.GetAsync($"{origin}/api/nodes/{Tenant.Branch}/joining")).Expect(OK).Json;
            return view.GetProperty("address").GetProperty("origin").GetString()!;
        }
    }

    private async Task<NamedCaller> StartAsync(Func<RunSettings, RunSettings>? change = null)
    {
        await Hub.StartAsync(it =>
            (change?.Invoke(it) ?? it) with
            {
                Adjust = static services => services.AddSingleton<IStartupFilter, ByNetwork>(),
            }
        );
        return new NamedCaller(Hub);
    }

    private sealed class ByNetwork : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
                next(
                    app.Use(
                        static (context, rest) =>
                        {
                            context.Connection.LocalIpAddress = IPAddress.Parse("192.0.2.1");
                            return rest(context);
                        }
                    )
                );
    }
}
