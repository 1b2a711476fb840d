using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>
/// A branch's vote against an admission or a conversion can be appealed against. Undone, no extension follows from it,
/// and the branch votes anew.
/// </summary>
internal sealed class LostVotes(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Vote;

    public async Task<IReadOnlyList<Decision>> Against(string member)
    {
        var lost = new List<Decision>();
        foreach (
            var (gathering, node, chair, at, body) in await database.Query<(
                string,
                string,
                string,
                DateTimeOffset,
                string
            )>(
                $"""
                select g.id, g.node, g.summoner, v.opened_at, v.body from vote v join gathering g on g.id = v.gathering
                where v.subject = {member} and v.topic in ({BranchVotes.Admission}, {BranchVotes.Conversion})
                    and v.state = {VoteState.Closed} and {VoteQueries.Stands}
                """
            )
        )
        {
            if (VoteJson.Read<VoteRecord>(body) is { Passed: false } vote)
            {
                var present = await database.Query<string>(
                    $"select distinct member from attendance_mark where gathering = {gathering}"
                );
                lost.Add(
                    new Decision(Kind, $"{gathering}/{vote.Id}", node, at, vote.Topic, "", chair) { TookPart = present }
                );
            }
        }

        return lost;
    }

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(DevelopmentService.Notify(member).Must(VoteQueries.Annul(member.Member, decision.Id)));
}
