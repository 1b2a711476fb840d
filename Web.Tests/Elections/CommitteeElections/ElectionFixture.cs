using Microsoft.Extensions.DependencyInjection;
using Modules.Elections;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Elections;

/// <summary>
/// The branch's election, which is collecting names, and its open ballots on a post and on "member". All share one id.
/// </summary>
public static class ElectionFixture
{
    private const string Id = "e-matrix";
    private const string PostBox = $"{Id}-1";

    public static string? Target(string path) =>
        path.Split('/') is [_, "api", "elections" or "post-elections" or "evaluations", ..]
            ? path.Replace("{id}", Id, StringComparison.Ordinal)
            : null;

    /// <summary>One body for all rows: each route reads its own fields.</summary>
    public static string? Body(string row) =>
        row.Split('/').Intersect(["elections", "post-elections", "evaluations", "stroke-order"]).Any()
            ? $$"""
                {"requestId":"{{Moves.Request()}}","reason":"理由","members":[],"names":["王芳"],"consents":true,"stands":true,"accepts":true,"onPaper":true,
                 "round":1,"choice":0,"member":"{{Tenant.Member.Id}}","grade":"qualified","grades":{"{{Tenant.Member.Id}}":"qualified"} }
                """
            : null;

    public static async Task SetAsync(HubServer hub)
    {
        var now = hub.Clock.GetUtcNow();
        string[] voters = [Tenant.Member.Id, Tenant.Officer.Id, Tenant.NonRegistered.Id];
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    SecretBoxes
                        .Discard(Id, now)
                        .Then(SecretBoxes.Discard(PostBox, now))
                        .May($"delete from election")
                        .May($"delete from post_election")
                        .May($"delete from evaluation")
                        .May($"delete from evaluation_grade")
                        .May($"delete from secret_box")
                        .May($"delete from secret_box_voter")
                        // Another row may have hidden the member, who would then be on nobody's form.
                        .May($"delete from privacy where member = {Tenant.Member.Id}")
                        .Then(
                            ElectionStore.Insert(
                                new Election(
                                    Id,
                                    Tenant.Branch,
                                    ElectionStage.Nominating,
                                    now,
                                    0,
                                    3,
                                    ElectionRules.Races(0, 0)
                                )
                            )
                        )
                        .Must(
                            $"""
                            insert into post_election (id, node, role, years, voting_days, staff_may_stand,
                                needs_majority, stage, round, ends_at, at)
                            values ({Id}, {Tenant.Branch}, 'Operations', 1, 1, 0, 0, 'Voting', 1, {now.AddDays(1)},
                                {now})
                            """
                        )
                        .Must(
                            $"insert into evaluation (id, node, year, on_paper, stage, at) values ({Id}, {Tenant.Branch}, {now.Year}, 0, 'Rating', {now})"
                        )
                        .Must(
                            $"insert into evaluation_grade (evaluation, year, place, member) values ({Id}, {now.Year}, 0, {Tenant.Member.Id})"
                        )
                        .Then(SecretBoxes.Open(PostBox, 1, 3, voters))
                        .Then(SecretBoxes.Open(Id, 1, 4, voters))
                )
        );
    }
}
