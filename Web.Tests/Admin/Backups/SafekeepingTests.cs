using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Backups;
using Web.Tests.Support;
using static System.Net.HttpStatusCode;

namespace Web.Tests.Admin;

/// <summary>What the top secretary does for the hub's data, without an operator.</summary>
[Trait("Database", "Both")]
public sealed class SafekeepingTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Key = "/api/safekeeping/backup-key";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task A_hub_that_had_no_set_up_asks_its_top_secretary_for_the_key_and_hands_it_out_only_until_it_is_saved()
    {
        using var secretary = await hub.CallAsync(Tenant.OfficerAbove);
        using var branch = await hub.CallAsync(Tenant.Officer);
        Assert.Contains("backupKey", await DeskAsync(secretary));
        Assert.DoesNotContain("backupKey", await DeskAsync(branch));

        var secret = (await secretary.PostAsync($"{Key}/download")).Expect(OK).Json.GetProperty("secret").GetString();
        (await ConfirmAsync(BackupKey.New().Text())).Expect(Conflict, "backup.key-other");
        Assert.False((await hub.Services.GetRequiredService<BackupKeys>().Active(default))!.IsSaved);
        (await ConfirmAsync(secret)).Expect(NoContent);

        Assert.True((await hub.Services.GetRequiredService<BackupKeys>().Active(default))!.IsSaved);
        Assert.DoesNotContain("backupKey", await DeskAsync(secretary));
        Assert.Equal("{}", (await secretary.PostAsync($"{Key}/download")).Expect(OK).Text);
        Assert.Equal(
            [Tenant.OfficerAbove.Id],
            await Database.Query<string>($"select actor from audit where action = {BackupActions.KeyHandedOut}")
        );

        Task<Reply> ConfirmAsync(string? copy) => secretary.PostAsync($"{Key}/confirm", $$"""{"secret":"{{copy}}"}""");
    }

    [Fact]
    public async Task After_a_holiday_the_top_secretary_releases_the_deletions()
    {
        using var secretary = await hub.CallAsync(Tenant.OfficerAbove);
        var retention = hub.Services.GetRequiredService<RetentionJob>();
        await Database.Execute($"update trusted_time set at = {hub.Clock.Now().AddDays(-9)}");
        Assert.Null(await retention.RunIfDue());
        Assert.Contains("deletions", await DeskAsync(secretary));
        Assert.Contains(
            "off for 9 days",
            (await secretary.GetAsync("/api/safekeeping")).Text,
            StringComparison.Ordinal
        );

        (await secretary.PostAsync("/api/safekeeping/clock")).Expect(NoContent);

        Assert.DoesNotContain("deletions", await DeskAsync(secretary));
        Assert.NotNull(await retention.RunIfDue());

        await Database.Execute($"update deletion set held = 6 where kind = {DataKind.Backups}");
        Assert.Contains("deletions", await DeskAsync(secretary));
        (await secretary.PostAsync("/api/safekeeping/deletions", """{"kind":"backups","count":6}""")).Expect(NoContent);
        Assert.DoesNotContain("deletions", await DeskAsync(secretary));
    }

    [Fact]
    public async Task An_account_that_an_officer_may_have_in_hand_gets_no_key()
    {
        using var secretary = await hub.CallAsync(Tenant.OfficerAbove);
        await Database.WriteAsync(
            async (_, transaction) =>
            {
                await IdentityLock.AfterNewCodes(
                    Database,
                    transaction,
                    [Tenant.OfficerAbove.Id],
                    Tenant.Officer.Id,
                    hub.Clock.Now()
                );
                return true;
            },
            default
        );

        var answer = await secretary.PostAsync($"{Key}/download");

        await Database.Execute($"delete from dues_request where member = {Tenant.OfficerAbove.Id}");
        answer.Expect(Forbidden, AccountRefusals.Unconfirmed.Rule);
    }

    private static async Task<IEnumerable<string?>> DeskAsync(HubCaller caller) =>
        (await caller.GetAsync("/api/desk"))
            .Expect(OK)
            .Json.GetProperty("matters")
            .EnumerateArray()
            .Select(static it => it.GetProperty("kind").GetString());
}
