using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class AdminObjects(Setting on)
{
    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["admin", "key" or "sign-in"] => OperatorAsync(),
            ["admin", "settings", "undo"] => SavedSettingAsync(),
            ["admin", "directory", "officers", _] => LeaverAtRootAsync(),
            ["leavers", _, _] => LeaverAsync(),
            _ => Task.CompletedTask,
        };

    private async Task OperatorAsync()
    {
        var (name, password) = (Operators.NewName(), InitialCode.Create());
        Assert.Null(await on.Get<OperatorAccounts>().Add(name, [Duty.System], InitialCode.Hash(password)));
        var key = (await on.PostAsync(null, "/api/admin/key", new { name, password })).Text("key");
        (on.Given["password"], on.Given["code"]) = (password, Authenticator.Code(key, on.Now));
        // Not the password, because wrong ones would lock its holder out.
        on.GiveKey("name", name);
    }

    private async Task SavedSettingAsync()
    {
        const string Key = "Room:MemberRate";
        Sql last = $"select coalesce(max(position), 0) from setting_change where name = {Key}";
        var seen = await on.Database.First<long>(last);
        using var system = await on.Hub.OperatorAsync(Duty.System);
        await on.PostAsAsync(
            system,
            "/api/admin/settings",
            new
            {
                edits = new[]
                {
                    new
                    {
                        Key,
                        value = $"{seen + 10}",
                        seen,
                    },
                },
            }
        );
        on.Given["save"] = await on.Database.First<long>(last);
    }

    private async Task LeaverAtRootAsync()
    {
        var who = await on.Hub.AddMemberAsync();
        await on.Get<RosterWriter>()
            .ImportAsync(new RosterPlan([], [], [new RosterOffice(who.Id, Role.Publicist, Tenant.Root)]));
        await on.Database.Execute(LeaverRows.Add([who.Id], isAccepted: true));
        await on.Database.Execute(LeaverRows.MarkLeft([who.Id], on.Now));
        on.Given["/id"] = who.Id;
    }

    private async Task LeaverAsync()
    {
        var who = await on.Hub.AddSecretaryAsync();
        await on.Database.Execute(
            $"insert into leaver (member, accepted, left_at, node) values ({who.Id}, 1, {on.Now}, {who.Node})"
        );
        (on.Given["/id"], on.Given["id"]) = (who.Id, Moves.NewId());
    }
}
