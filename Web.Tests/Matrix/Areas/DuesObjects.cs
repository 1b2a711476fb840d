using System.Text.Json.Nodes;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class DuesObjects(Setting on)
{
    private static int _serial = 7_000;

    private DateOnly Month => on.Today.FirstOfMonth();

    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["dues", "link", ..] => PayLinkAsync(),
            ["dues", "requests", _] => DuesRequestAsync(),
            ["dues", "requests", _, "end"] => GrantAsync(),
            ["dues", "orders" or "refunds", ..] => FailedRefundAsync(),
            ["me", "dues", "receipts", _] => ReceiptAsync(),
            ["me", "dues", ..] or ["members", _, "dues", "cash"] when !on.Operation.Reads => PayerAsync(),
            ["funds", "entries", _, ..] => FundEntryAsync(),
            ["books", _, "closed" or "closed.xlsx"] => ClosedMonthAsync(),
            ["identity-checks"] when !on.Operation.Reads => IdentityCheckAsync(),
            _ => Task.CompletedTask,
        };

    /// <summary>Somebody who owes this month's 50 yuan.</summary>
    private async Task<string> PayerAsync()
    {
        var serial = Interlocked.Increment(ref _serial);
        var payer = new Person($"payer{serial}", serial, Tenant.Elsewhere, Category.Full, Relation.Registered);
        var member = payer.Id;
        // On the roster since before this month.
        await new RosterWriter(on.Database, new FakeClock()).ImportAsync(new RosterPlan([], [Tenant.RowOf(payer)], []));
        if (on.Operation.Path.Split('/') is not ([_, _, "members", ..] or [_, _, "dues", "requests", ..]))
        {
            await on.Holder.SignInAsync(payer.Number, Person.Password);
        }

        await on.PostAsync(
            Callers.Finance,
            $"/api/members/{member}/dues/base",
            new
            {
                income = "monthly",
                fen = 500_000,
                since = Month,
            }
        );
        await on.Get<Billing>().Run();
        (on.Given["/id"], on.Given["fen"]) = (member, 5_000);
        return member;
    }

    private async Task PayLinkAsync()
    {
        await PayerAsync();
        on.GiveKey("token", (await on.PostAsync(null, "/api/me/dues/link", new { upTo = Month })).Text("token"));
    }

    /// <summary>An order and its refund, both with the same id.</summary>
    private async Task FailedRefundAsync()
    {
        var id = Orders.NewId();
        await on.Database.Execute(
            $"""
            insert into dues_order (id, member, books, node, channel, fen, bill, state, at)
            values ({id}, {Callers.Finance.Id}, {Tenant.Root}, {Tenant.Root}, 'Wallet', 0, '', 'Resolved', {on.Now})
            """
        );
        await on.Database.Execute(
            $"insert into dues_refund (id, payment, fen, at, state) values ({id}, {id}, 0, {on.Now}, 'Failed')"
        );
        on.Given["/id"] = id;
    }

    private async Task DuesRequestAsync()
    {
        var member = await on.Hub.AddSecretaryAsync();
        await on.PostAsync(
            member,
            "/api/me/dues/requests",
            new
            {
                kind = "base",
                income = "monthly",
                fen = 500_000,
                since = Month,
            }
        );
        await on.FindAsync($"select id from dues_request where member = {member.Id}");
    }

    private async Task IdentityCheckAsync()
    {
        var (id, member) = (Moves.NewId("d-"), await on.Hub.AddMemberAsync());
        await on.Database.Execute(
            $"""
            insert into dues_request (id, member, kind, state, desk, since, quarters, note, answer, at)
            values ({id}, {member.Id}, 'Identity', 'Pending', {Tenant.Branch}, {Month}, 0, '', '', {on.Now})
            """
        );
        on.Given["ids"] = new JsonArray(id);
    }

    private async Task GrantAsync()
    {
        var (id, member) = (Moves.NewId("d-"), await PayerAsync());
        await on.Database.Execute(
            $"""
            insert into dues_request (id, member, kind, state, desk, since, quarters, note, answer, at, decided_at)
            values ({id}, {member}, 'Quarterly', 'Granted', {Tenant.Elsewhere}, {Month}, 0, '', '', {on.Now}, {on.Now})
            """
        );
        on.Given["/id"] = id;
    }

    private async Task ReceiptAsync()
    {
        var member = await PayerAsync();
        await on.PostAsync(
            Callers.Finance,
            $"/api/members/{member}/dues/cash",
            new
            {
                upTo = Month,
                fen = 5_000,
                note = "老党员",
            }
        );
        await on.FindAsync($"select id from dues_receipt where member = {member}");
    }

    private async Task FundEntryAsync()
    {
        var (id, maker) = (Moves.NewId("f-"), Callers.Finance);
        using var bytes = new MemoryStream(Pictures.Png(4, 4));
        var upload = new NewMedia(maker.Id, id, MediaPurpose.Invoice, null, "image/png", 4, 4);
        var invoice = await on.Get<MediaStore>().SaveAsync(upload, bytes);
        var income = new
        {
            kind = "income",
            source = "company",
            account = "other",
            fen = 100,
            memo = "拨款",
            document = id,
        };
        var entry = (await on.PostAsync(maker, $"/api/nodes/{Tenant.Root}/funds/entries", income)).Text("id");
        await on.Database.Execute($"update fund_entry set attachment = {invoice.Id} where id = {entry}");
        on.Given["/id"] = entry;
    }

    private async Task ClosedMonthAsync()
    {
        var month = Month.AddMonths(-1);
        await on.Database.Execute(
            $"""
            insert into books_month (books, month, sha256, closed_by, at)
            values ({Tenant.Root}, {month}, '', {Callers.Finance.Id}, {on.Now}) on conflict do nothing
            """
        );
        on.Given["?month"] = $"{month:O}";
    }
}
