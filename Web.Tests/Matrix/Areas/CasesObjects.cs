using Modules.Cases;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Cases;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class CasesObjects(Setting on)
{
    private const string Passphrase = "quarry violet saddle ember";

    private readonly string _code = Scene.NewReceipt();

    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["box", "open" or "add" or "picture"] => ReportAsync(),
            ["box", "send" or "readers"] => ReaderAsync(),
            ["sealed", var step] => SealedAsync(step),
            ["case-code", "mediation", ..] => MediationCodeAsync(),
            ["mediations", _, "steps"] => MediationAsync(),
            ["joint-cases"] => TalkFixture.SetAsync(on.Hub, static noun => noun == "/joint-cases/{id}"),
            _ => Task.CompletedTask,
        };

    /// <summary>A new one each time, because each may try only a few passphrases a minute.</summary>
    private async Task<Person> ReaderAsync()
    {
        var reader = await on.Hub.AddSecretaryAsync();
        await on.Database.Execute(
            $"delete from office where member = {reader.Id} or (node = {Tenant.Root} and role = {Role.Discipline})"
        );
        await on.Get<RosterWriter>()
            .ImportAsync(new RosterPlan([], [], [new RosterOffice(reader.Id, Role.Discipline, Tenant.Root)]));
        await on.PostAsync(reader, "/api/sealed/key", new { text = Passphrase, anew = true });
        return reader;
    }

    /// <summary>Returns its reader.</summary>
    private async Task<Person> ReportAsync()
    {
        var reader = await ReaderAsync();
        string[] names = [Tenant.Officer.Name];
        await on.PostAsync(
            null,
            "/api/box/send",
            new
            {
                receipt = _code,
                unit = Tenant.Branch,
                names,
                text = "虚报了四千八百元的租车费，请予核查",
            }
        );
        on.Headers["X-Receipt"] = _code;
        on.GiveKey("receipt", _code);
        return reader;
    }

    private async Task SealedAsync(string step)
    {
        var reader = await ReportAsync();
        await on.Holder.SendAsync(on.Request("POST", "/api/box/picture", Sending.Picture()));
        // A report reaches its reader with the next round.
        await on.Database.Execute($"update disclosure_round set next = 0");
        await on.Holder.SignInAsync(reader.Number, Person.Password);
        on.Headers[SealedRoutes.TokenHeader] = (
            await on.PostAsync(null, "/api/sealed/unlock", new { text = Passphrase })
        ).Text("token");
        var id = (await on.PostAsync(null, "/api/sealed/list", new { })).Texts("own", "id")[0];
        (on.Given["id"], on.Given["text"]) = (id, Passphrase);
        if (step == "picture")
        {
            on.Given["about"] = (await on.PostAsync(null, "/api/sealed/open", new { id }))
                .GetProperty("pictures")[0]
                .GetString();
        }
    }

    private async Task MediationCodeAsync()
    {
        var id = await MediationAsync();
        await on.Database.Execute(
            $"update case_party set secret = {CaseCodes.SecretOf(_code)} where file = {id} and name = '邻居'"
        );
        on.GiveKey("code", _code);
    }

    private async Task<string> MediationAsync()
    {
        var party = await on.Hub.AddSecretaryAsync();
        var raised = new
        {
            node = Tenant.Root,
            subject = "楼道堆物",
            text = "说过几次",
            own = "first",
            second = "邻居",
        };
        var id = (await on.PostAsync(party, "/api/mediations", raised)).Text("id");
        on.Given["/id"] = id;
        return id;
    }
}
