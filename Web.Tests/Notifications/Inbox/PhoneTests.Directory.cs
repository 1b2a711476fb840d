using System.Net;
using Demo.Simulate;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Web.Tests.Support;
using Employee = Demo.Simulate.Employee;

namespace Web.Tests.Notifications;

/// <summary>
/// The directory over LDAP, as the simulator plays it. What a run decides is tried with files, on both databases.
/// </summary>
public sealed partial class PhoneTests
{
    private DirectoryRuns Runs => hub.Services.GetRequiredService<DirectoryRuns>();

    [Fact]
    public async Task The_directory_is_read_past_its_limit_of_1000_and_one_that_stops_at_500_changes_nothing_and_asks_an_operator()
    {
        var settings = await DirectoryOnAsync();
        foreach (var nth in Enumerable.Range(0, 1_200))
        {
            _provider.Staff[$"u{nth}"] = new Employee($"S{nth}");
        }

        Assert.Equal((RunState.Done, 1_201), await RunAsync() is var whole ? (whole.State, whole.Entries) : default);

        _provider.Faults = new ProviderFaults(Stops: true, Gone: ["E17"]);
        Assert.Equal(DirectoryFault.Limit, (await RunAsync()).Fault);
        Assert.Equal("/admin/directory", Assert.Single(await Runs.Troubles(hub.Clock.GetUtcNow(), default)).Page);
        settings.Password = "not the one";
        Assert.Equal(DirectoryFault.Account, (await RunAsync()).Fault);
        Assert.Equal(0, await Database.First<int>($"select count(*) from leaver"));
    }

    [Fact]
    public async Task Who_is_disabled_twice_is_signed_out_of_the_company_account_and_their_branch_can_start_the_transfer()
    {
        await DirectoryOnAsync();
        using var phone = new Phone("E17", Company);
        await phone.TapAsync(OidcDoor);
        using var own = await hub.SignInAsync(Tenant.Member);
        using var officer = await hub.CallAsync(Tenant.Officer);
        _provider.Staff["E17"] = new Employee("E17", IsDisabled: true);

        await RunAsync();
        Assert.Null(await officer.WaitingAsync("leaver"));
        await RunAsync();

        hub.Clock.Advance(hub.Settings.SessionTrust);
        Assert.Null(await phone.WhoAsync(hub.Origin));
        Assert.Equal("/sign-in", (await phone.TapAsync(OidcDoor)).AbsolutePath);
        Assert.NotNull(await officer.WaitingAsync("leaver"));
        using (var system = await hub.OperatorAsync(Duty.System))
        {
            Assert.DoesNotMatch(
                $"E17|{Tenant.Member.Id}|{Tenant.Member.Name}",
                (await system.GetAsync("/api/admin/directory")).Expect(HttpStatusCode.OK).Text
            );
        }

        var id = Moves.NewId("t-");
        var requested =
            $$"""{"requestId":"{{Moves.Request()}}","id":"{{id}}","target":"{{Tenant.Elsewhere}}","reason":"work"}""";
        using var elsewhere = await hub.CallAsync(Tenant.OfficerElsewhere);
        (await elsewhere.PostAsync($"/api/leavers/{Tenant.Member.Id}/transfer", requested)).Expect(
            HttpStatusCode.NotFound
        );
        (await officer.PostAsync($"/api/leavers/{Tenant.Member.Id}/transfer", requested)).Expect(
            HttpStatusCode.NoContent
        );
        Assert.Null(await officer.WaitingAsync("leaver"));
        Assert.Contains(id, (await own.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);
        Assert.Equal(
            "draft",
            (await own.GetAsync($"/api/transfers/{id}")).Json.GetProperty("transfer").GetProperty("state").GetString()
        );
        await own.PostAsync($"/api/transfers/{id}/withdraw", $$"""{"requestId":"{{Moves.Request()}}"}""");
        Assert.NotNull(await officer.WaitingAsync("leaver"));
        (
            await officer.PostAsync(
                $"/api/leavers/{Tenant.Member.Id}/keep",
                $$"""{"requestId":"{{Moves.Request()}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        Assert.Null(await officer.WaitingAsync("leaver"));

        Assert.Contains(
            Tenant.Member.Id,
            (await officer.GetAsync("/api/leavers?kept=true")).Text,
            StringComparison.Ordinal
        );
        var back = $$"""{"requestId":"{{Moves.Request()}}","reason":"没有退休"}""";
        (await elsewhere.PostAsync($"/api/leavers/{Tenant.Member.Id}/unkeep", back)).Expect(HttpStatusCode.NotFound);
        (await officer.PostAsync($"/api/leavers/{Tenant.Member.Id}/unkeep", back)).Expect(HttpStatusCode.NoContent);
        Assert.NotNull(await officer.WaitingAsync("leaver"));
        Assert.Equal(0, (await officer.GetAsync("/api/leavers?kept=true")).Json.GetArrayLength());
    }

    [Fact]
    public void Values_in_a_directory_filter_are_escaped() =>
        Assert.Equal(
            @"(&(objectClass=\2a\29\28uid=\2a)(employeeNumber=*)(|(memberOf=cn=Staff \28all\29,ou=a\5c,b)"
                + @"(memberOf:1.2.840.113556.1.4.1941:=cn=Staff \28all\29,ou=a\5c,b)))",
            LdapStaff.Filter(new DirectoryOptions { Class = "*)(uid=*", Group = @"cn=Staff (all),ou=a\,b" })
        );

    private async Task<DirectoryOptions> DirectoryOnAsync()
    {
        await OidcOnAsync(Tenant.Member);
        _provider.Staff["E17"] = new Employee("E17");
        var settings = hub.Services.GetRequiredService<IOptions<DirectoryOptions>>().Value;
        (settings.Url, settings.Tls, settings.Base, settings.User, settings.Password) = (
            _provider.Directory.Url,
            false,
            DirectoryPlayed.Base,
            DirectoryPlayed.User,
            DirectoryPlayed.Password
        );
        return settings;
    }

    private async Task<DirectoryRun> RunAsync()
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await Runs.Validate("hub"));
        await Runs.Next();
        return (await Runs.Latest(1))[0];
    }
}
