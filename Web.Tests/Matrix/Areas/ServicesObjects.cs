using Modules.Cases;
using Modules.Services;
using Web.Tests.Organisation;
using Web.Tests.Services;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class ServicesObjects(Setting on)
{
    private readonly string _code = Scene.NewReceipt();

    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["case-code"] or ["case-code", not "mediation", ..] => VisitorAsync(_code),
            ["agency-link" or "agency-duty", ..] => AgencyAsync(),
            ["agencies", _, "links"] => ContactAsync(),
            ["agencies", _, ..] => on.Database.Execute(
                $"update agency set removed_at = null where id = {on.Scene.Requests.Agency}"
            ),
            ["activities", _, "bid" or "jurors" or "jury" or "marks"] => ContestAsync(),
            ["service-pools", _, "settle"] => PoolAsync(),
            _ => Task.CompletedTask,
        };

    private async Task<string> VisitorAsync(string code)
    {
        var visitor = new
        {
            name = "陈先生",
            phone = NewBranch.NewPhone(),
            code,
        };
        on.GiveKey("code", code);
        on.Given["next"] = Scene.NewReceipt();
        return (
            await on.PostAsync(
                Tenant.Officer,
                "/api/service-requests",
                new
                {
                    subject = "装修",
                    text = "加隔断",
                    visitor,
                }
            )
        ).Text("id");
    }

    private async Task AgencyAsync()
    {
        var id = (await BookingFixture.SetAsync(on.Hub, static _ => true)).Id;
        await on.Database.Execute(
            $"""
            insert into agency_contact (id, agency, name, phone, secret, linked_at, created_at)
            values ({id}, {id}, '王科长', '', {CaseCodes.SecretOf(_code)}, {on.Hub.Clock.GetUtcNow()}, 0)
            """
        );
        (on.Given["id"], on.Given["next"]) = (id, Scene.NewReceipt());
        (on.Given["agency"], on.Given["with"]) = (id, id);
        if (on.Operation.Path == "/api/agency-link/answers")
        {
            var request = await VisitorAsync(Scene.NewReceipt());
            await on.PostAsync(Tenant.OfficerAbove, $"/api/cases/{request}/steps", new { step = "accept" });
            await on.PostAsync(
                Tenant.OfficerAbove,
                $"/api/service-requests/{request}/parts",
                new { agencies = new[] { id }, text = "加隔断" }
            );
            on.Given["case"] = request;
        }

        on.GiveKey("code", _code);
    }

    private async Task ContactAsync()
    {
        var (id, agency) = (Moves.NewId("ac-"), on.Scene.Requests.Agency);
        await on.Database.Execute($"update agency set removed_at = null where id = {agency}");
        await on.Database.Execute(
            $"insert into agency_contact (id, agency, name, phone, created_at) values ({id}, {agency}, '王', '', 0)"
        );
        on.Given["contact"] = id;
    }

    private async Task ContestAsync()
    {
        var (id, state) = (
            on.Scene.Activities.Id,
            on.Operation.Path.EndsWith("/bid", StringComparison.Ordinal) ? "Seeking" : "Judging"
        );
        await on.Database.Execute(
            $"update activity set node = {Tenant.Root}, state = {state}, way = 'Bid', due_at = {on.Now.AddDays(1)} where id = {id}"
        );
        await on.Database.Execute(
            $"insert into activity_bid (activity, node, text, at) values ({id}, {Tenant.Branch}, '方案', {on.Now})"
        );
        await on.Database.Execute(
            $"insert into activity_juror (activity, member) values ({id}, {Tenant.OffRoster.Id})"
        );
    }

    private async Task PoolAsync()
    {
        var service = Moves.NewId("sv-");
        var agency = await on.PostAsync(
            Tenant.Officer,
            "/api/agencies",
            new
            {
                node = Tenant.Branch,
                kind = "agency",
                name = service,
            }
        );
        await on.Database.Execute(
            $"""
            insert into agency_service (id, agency, name, papers, usual_days, partners, created_at)
            values ({service}, {agency.Text("id")}, '装修', '', 3, '', 0)
            """
        );
        for (var nth = 0; nth < Pools.From; nth++)
        {
            var visitor = new
            {
                name = $"访客{nth}",
                phone = NewBranch.NewPhone(),
                code = Scene.NewReceipt(),
            };
            await on.PostAsync(
                Tenant.Officer,
                "/api/service-requests",
                new
                {
                    service,
                    subject = "装修",
                    text = "加隔断",
                    visitor,
                }
            );
        }

        on.Given["/id"] = service;
    }
}
