using System.Globalization;

namespace Modules.Registry;

/// <summary>
/// A step back, an extended probation and the end of somebody's way can be appealed against, until another step follows. Undone, a new
/// step records that the person stands where they stood, and since when.
/// </summary>
internal sealed class Setbacks(
    HubDatabase database,
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions
) : IFeature, IAppealable
{
    internal const string Evidence = "原决定经申诉撤销";

    public DecisionKind Kind => DecisionKind.Development;

    public async Task<IReadOnlyList<Decision>> Against(string member) =>
        await database.First<Decision>(
            $"""
            select {Kind} as kind, cast(s.version as text) as id, {RosterAsItWas.NodeOf($"m", $"s.at")} as node,
                s.at, s.step as what, s.reason, s.actor as decider
            from development d join member m on m.id = d.member and m.category = d.stage
                join development_step s on s.member = d.member 
                    and s.version = (select max(latest.version) from development_step latest where latest.member = d.member)
            where d.member = {member} and s.step in ({DevelopmentStep.SteppedBack}, {DevelopmentStep.Extended},
                {DevelopmentStep.Ended})
            """
        )
            is { } setback
            ? [setback with { TookPart = await admissions.Deciders(member, setback.At) }]
            : [];

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        var (id, standing) = (member.Member, (await organisation.Standing(member.Member, default))!);
        var (file, steps) = (await development.File(id, standing.Category), await development.Steps(id, default));
        var source = $"{id}/{decision.Id}";
        var stage = await database.First<string>(
            $"select from_category from organisation_change where subject = {id} and cause = 'development' and source = {source}"
        )
            is { } left
            ? Enum.Parse<Category>(left)
            : file.Stage;
        var earlier = steps.SkipLast(1).ToList();
        var since = earlier.FindLast(static it => it.Step != DevelopmentStep.Extended)?.Day;
        var months = earlier is [.., { Step: DevelopmentStep.Extended } extension] ? extension.Months : 0;
        var next = file with
        {
            Version = file.Version + 1,
            Stage = stage,
            Since = since,
            Due = since is { } day ? DevelopmentRules.DueOf(stage, day)?.AddMonths(months) : null,
            Extended = months > 0,
        };
        var changes = DevelopmentService
            .Notify(member)
            .TouchDuties(member.Node)
            .Write(
                new DevelopmentTaken(
                    next,
                    new TakeStep(null, DevelopmentStep.Recorded, since ?? steps[^1].Day, Evidence),
                    reviewer.Member,
                    now
                )
            )
            .May(DevelopmentTaken.DatesBefore(id, long.Parse(decision.Id, CultureInfo.InvariantCulture)));
        return stage == standing.Category
            ? changes
            : changes.Write(
                new StandingChange(
                    id,
                    standing.Version,
                    standing.Node,
                    stage,
                    standing.Relation,
                    now,
                    "development",
                    $"{id}/{next.Version}",
                    reviewer.Member
                )
            );
    }
}
