using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>
/// The enterprise's contact, with a filing, a selection and an attestation that wait. They share one id.
/// </summary>
public static class ContactFixture
{
    public const string Id = "ec-matrix";
    public const string Link = "MatrixContactLink-0123";
    private const string Enterprise = OrganisationFixture.Enterprise;

    public static bool IsOf(string row) =>
        row.Contains("/enterprises/{id}/contact", StringComparison.Ordinal)
        || row.Split('/')
            .Intersect([
                "enterprise-contact",
                "contract-filings",
                "attestations",
                "vacancies",
                "applicant",
                "selections",
            ])
            .Any();

    public static string? Target(string path) => IsOf(path) ? path.Replace("{id}", Id, StringComparison.Ordinal) : null;

    /// <summary>One body for all rows: each route reads its own fields. A session never stands in for a link.</summary>
    public static string? Body(string row) =>
        IsOf(row)
            ? $$"""
                {"requestId":"{{Moves.Request()}}","link":{{(
                    row.Contains("/selections/", StringComparison.Ordinal) ? "null" : $"\"{Moves.NewId("")}\""
                )}},"name":"周经理","contact":"{{Id}}",
                 "lastDay":"{{TestDate.Now.UtcDateTime.AddDays(
                    20
                ):yyyy-MM-dd}}","enterprise":"{{Enterprise}}","title":"专职书记","text":"说明","answer":"感谢","statement":"经历","objects":false,
                 "change":{"kind":"change"},"bank":"银行","purpose":"授信","days":30,"step":"withdraw","part":"first","score":80,"yes":true,"application":"{{Id}}","member":"{{Tenant.Spare.Id}}"}
                """
            : null;

    public static async Task SetAsync(HubServer hub)
    {
        var (now, later) = (hub.Clock.GetUtcNow(), hub.Clock.GetUtcNow().AddDays(10));
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    new Changes()
                        .May($"delete from attestation where enterprise = {Enterprise}")
                        .May($"delete from contract_filing where contact = {Id}")
                        .May($"delete from selection_score where application = {Id}")
                        .May($"delete from selection_application where selection = {Id}")
                        .May($"delete from selection where id = {Id}")
                        .May($"delete from enterprise_contact where id = {Id}")
                        .Must(
                            $"""
                            insert into enterprise_contact (id, enterprise, name, link, given_by, given_at, until)
                            values ({Id}, {Enterprise}, '周经理', {PersonalLink.Hash(Link)}, {Tenant.Officer.Id},
                                {now}, {later})
                            """
                        )
                        // It names nobody whose post other rows end.
                        .Must(
                            $"""
                            insert into contract_filing (id, node, named, contact, kind, effective_on, text, at, late, due_at, state)
                            values ({Id}, {Tenant.Branch}, '某人', {Id}, 'Change', '2030-01-01', '调岗', {now}, 0, {later}, 'Open')
                            """
                        )
                        .Must(
                            $"""
                            insert into selection (id, enterprise, title, text, questions, pass_mark, at, closes_at, state, first_examiner)
                            values ({Id}, {Enterprise}, '专职书记', '说明', '', 60, {now}, {later}, 'Open', {Tenant.OffRoster.Id})
                            """
                        )
                        .Must(
                            $"""
                            insert into selection_application (id, selection, member, name, phone, statement, at, agreed_at)
                            values ({Id}, {Id}, {Tenant.Member.Id}, {Tenant.Member.Name}, '', '经历', {now}, {now})
                            """
                        )
                        .Must(
                            $"""
                            insert into attestation (id, enterprise, node, bank, purpose, days, at, contact, until)
                            values ({Id}, {Enterprise}, {Tenant.Branch}, '另一家银行', '授信', 30, {now}, {Id}, {later})
                            """
                        )
                )
        );
    }
}
