using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>One version of what the organisation asks of instructors and counts as work. Version 0 is the default.</summary>
/// <param name="TiesMost">More enterprises for one person give a warning.</param>
/// <param name="LargeTies">The 规模以上 enterprises, and <paramref name="SocialTies"/> the 社会组织, that each committee member is tied to at least.</param>
/// <param name="MassMonths">How long the founding of a 工会, 共青团 or 妇联 counts as work.</param>
[method: ExplicitConstructor]
internal sealed record CoveragePolicy(
    int Version,
    DateOnly Starts,
    int TiesMost,
    Cycle VisitEvery,
    int LargeTies,
    int SocialTies,
    int MassMonths,
    string Source
)
{
    public static readonly CoveragePolicy Default = new(0, new DateOnly(2000, 1, 1), 10, Cycle.Quarter, 1, 1, 12, "");
}

/// <summary>A new version, by the root's secretary.</summary>
/// <param name="Version">The latest one that the sender saw.</param>
internal sealed record SetCoveragePolicy(
    string? RequestId,
    int Version,
    int TiesMost,
    Cycle? VisitEvery,
    int LargeTies,
    int SocialTies,
    int MassMonths,
    [Text(500)] string? Source
);

/// <summary>The versions of the policy. A change leaves the running period and past ones alone.</summary>
internal sealed class CoveragePolicies(CommandRunner commands, HubDatabase database, HubCalendar calendar) : IFeature
{
    /// <summary>The version that applies on a day, in the tree that the path belongs to.</summary>
    public async Task<CoveragePolicy> On(string path, DateOnly day, CancellationToken cancellation = default) =>
        (await Versions(path, cancellation)).FirstOrDefault(it => it.Starts <= day) ?? CoveragePolicy.Default;

    /// <summary>The latest first, down to the default.</summary>
    public async Task<CoveragePolicy[]> Versions(string path, CancellationToken cancellation = default) =>
        [
            .. await database.Query<CoveragePolicy>(
                $"""
                select version, starts, ties_most, visit_every, large_ties, social_ties, mass_months, source
                    from coverage_policy
                where root = {Subtree.RootOf(path)} order by version desc limit {Paging.Max}
                """,
                cancellation
            ),
            CoveragePolicy.Default,
        ];

    public Task<Refusal?> Set(Actor actor, SetCoveragePolicy request) =>
        commands.Run(actor.Member, request.RequestId, nameof(SetCoveragePolicy), async now =>
        {
            if (Rights.AuthorizePolicy(actor) is { } refusal)
            {
                return refusal;
            }

            var (path, source, today) = (
                actor.Offices.MinBy(static it => it.Path.Length)!.Path,
                Texts.Required(() => request.Source),
                calendar.DateOf(now)
            );
            if (
                request
                    is not {
                        TiesMost: >= 1 and <= 100,
                        LargeTies: >= 0 and <= 10,
                        SocialTies: >= 0 and <= 10,
                        MassMonths: >= 0 and <= 60,
                        VisitEvery: { } every
                    }
                || !Enum.IsDefined(every)
                || source is null
            )
            {
                return CoverageRefusals.PolicyValues;
            }

            // Neither a quarter nor a round of visits, by the old rule or by the new one, is cut in two.
            var starts = Period
                .From(new[] { Cycle.Quarter, every, (await On(path, today)).VisitEvery }.Max(), today)
                .Next.First;
            var (root, latest) = (Subtree.RootOf(path), (await Versions(path))[0]);
            return latest.Version != request.Version
                ? CoverageRefusals.PolicyChanged
                : new Changes()
                    .Audit(CoverageActions.Policy, root)
                    .Must(
                        $"""
                        insert into coverage_policy (root, version, starts, ties_most, visit_every, large_ties,
                            social_ties, mass_months, source, set_by, at)
                        values ({root}, {latest.Version + 1}, {(starts > latest.Starts ? starts : latest.Starts)},
                            {request.TiesMost}, {every}, {request.LargeTies}, {request.SocialTies},
                            {request.MassMonths}, {source}, {actor.Member}, {now})
                        """
                    );
        });
}
