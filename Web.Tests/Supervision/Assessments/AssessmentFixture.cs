using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>
/// An audit with a finding, a task book with a measure, and a secretary's file. Those who may, ask for what a rule
/// refuses, so one scene serves all rows.
/// </summary>
public static class AssessmentFixture
{
    private const string Id = "x-matrix";
    private static readonly string[] Nouns =
    [
        "branch-audits",
        "findings",
        "task-books",
        "measures",
        "goals",
        "file-objections",
    ];

    public static async Task SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        var database = hub.Services.GetRequiredService<HubDatabase>();
        if (
            !(speaks("/ledger") || Nouns.Append("secretary-files").Any(noun => speaks($"/{noun}/")))
            || await database.First<string>($"select id from branch_audit where id = {Id}") is not null
        )
        {
            return;
        }

        var (now, day, secretary) = (hub.Clock.GetUtcNow(), new DateOnly(2020, 6, 1), Tenant.Officer.Id);
        var plan = new MeasurePlan(
            "组织",
            "阵地",
            "建活动室",
            new TaskPost(Tenant.Branch, Role.Secretary),
            [],
            new DateOnly(2100, 1, 1),
            null
        );
        await database.Execute(
            BranchAuditService.Announced(
                Id,
                Tenant.Branch,
                Tenant.OfficerElsewhere.Id,
                day,
                Tenant.OfficerAbove.Id,
                DateTimeOffset.UnixEpoch
            )
        );
        await database.Execute(
            BranchAuditService.Stored(
                hub.Services.GetRequiredService<FindingRules>()
                    .Raise(Id, Id, Tenant.Branch, major: false, "缺一次党课", now)
            )
        );
        await database.Execute(TaskService.Opened(Id, Tenant.Root, Role.Secretary, "任务书", now));
        await database.Execute(TaskService.Added(Id, Id, 0, plan, new Proof(ProofKind.Account, "", 0, 1), now, null));
        // A term of long ago, so that its debrief is there in every month.
        await database.Execute(
            $"insert into office (member, node, role, since, until, ended_at) values ({secretary}, {Tenant.Branch}, 'Secretary', 1577836800000, 1609459200000, 1609459200000)"
        );
        await database.Execute(
            $"""
            insert into goal (id, member, node, role, year, text, proof, subject, origin, target, version, proposed_by, at, agreed_by)
            values ({Id}, {secretary}, {Tenant.Branch}, 'Secretary', 2020, '讲党课', 'Account', '', 0, 1, 0, {secretary}, 0, {Tenant.OfficerAbove.Id})
            """
        );
        await database.Execute(
            $"""
            insert into file_objection (id, member, node, year, figure, text, at, due_at) values ({Id}, {secretary}, {Tenant.Branch}, 2020, 'Visits', '少了一次', 0, 0)
            """
        );
    }

    public static string? Target(string path) =>
        path.Split('/') switch
        {
            [_, _, "secretary-files", "{id}", ..] => path.Replace("{id}", Tenant.Officer.Id, StringComparison.Ordinal)
                + "?year=2020",
            [_, _, var noun, "{id}", ..] when Nouns.Contains(noun) => path.Replace(
                "{id}",
                Id,
                StringComparison.Ordinal
            ),
            _ => null,
        };

    public static string? Body(string row) =>
        row.Split('/') switch
        {
            [_, _, "findings", ..] => With(""","step":"plan" """),
            [_, _, "measures", ..] => With(""","step":"move" """),
            [_, _, "goals", ..] => With(""","step":"reply" """),
            [_, _, "secretary-files", _, "goals"] => With($$""","node":"{{Tenant.Branch}}","year":2020"""),
            _ when row.Split('/').Intersect([.. Nouns, "assessment", "secretary-files"]).Any() => With(""),
            _ => null,
        };

    private static string With(string fields) => $$"""{"requestId":"{{Moves.Request()}}"{{fields}}}""";
}
