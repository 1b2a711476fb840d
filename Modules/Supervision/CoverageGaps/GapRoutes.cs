namespace Modules.Supervision;

/// <summary>Effective coverage, and the lists of what it lacks.</summary>
[Tags("Gaps")]
[PartOf(OptionalPart.Enterprises)]
[OpenToUnconfirmed]
internal sealed class GapRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/coverage", Figures);
        api.MapLazyGet("/gaps/enterprises", Units).Shows(Shown.Office, GapActions.Look);
        api.MapLazyGet(
                "/gaps/branches",
                (
                    Acting acting,
                    CoverageAccess access,
                    GapLists gaps,
                    string? node,
                    string? after,
                    CancellationToken cancellation
                ) =>
                    access.List(
                        acting,
                        node,
                        async top =>
                        {
                            var lines = await gaps.Branches(top.Path, ListMark.Parse(after), cancellation);
                            return new BranchGapsView(
                                lines,
                                ListMark.Next(lines, static it => new ListMark(it.Path, it.Node))
                            );
                        },
                        cancellation
                    )
            )
            .Shows(Shown.Office, GapActions.Look);
        api.MapLazyGet("/gaps/members", Members).Shows(Shown.Roster, GapActions.MembersLook);
    }

    private static async Task<Answer<EffectiveCoverageView>> Figures(
        Acting acting,
        CoverageAccess access,
        EffectiveCoverage coverage,
        GapLists gaps,
        TimeProvider clock,
        string? node,
        CancellationToken cancellation
    )
    {
        var (top, refusal) = await access.Figures(acting, node, cancellation);
        if (top is null)
        {
            return refusal!;
        }

        var tallied = await gaps.Counts(top.Path, cancellation);
        var cells = tallied.Counts.SelectMany(static it => it.Cells).ToList();
        var effective = cells.Exists(static it => it.WithDues > 0)
            ? CoverageFigures.Effective
            : CoverageFigures.GatheringsOnly;
        return new EffectiveCoverageView(
            top.Id,
            top.Name,
            tallied.AsOf,
            Rights.AuthorizePersonnel(acting, top.Path) is null,
            coverage.LastQuarter(clock.Now()).Id,
            [Row(null, false), .. Enum.GetValues<UnitKind>().Select(kind => Row(kind, false)), Row(null, true)],
            new GapCounts(
                cells.Sum(static it => it.Running - it.Covered),
                cells.Sum(static it => it.Running - it.Worked),
                cells.Sum(static it => it.Gaps),
                tallied.Counts.Sum(static it => it.Branches),
                tallied.Counts.Sum(static it => it.Members)
            )
        );

        CoverageRow Row(UnitKind? kind, bool large)
        {
            var some = cells.FindAll(it => (kind is null || it.Kind == kind) && (it.Large || !large));
            Ratio Of(Definition figure, Func<CoverageCell, int> counts) =>
                new(figure, some.Sum(counts), some.Sum(static it => it.Running));
            return new CoverageRow(
                kind,
                large,
                Of(Definitions.Covered, static it => it.Covered),
                Of(effective, static it => it.Effective),
                Of(CoverageFigures.Work, static it => it.Worked)
            );
        }
    }

    private static async Task<Answer<UnitGapsView>> Units(
        Acting acting,
        CoverageAccess access,
        GapLists gaps,
        string? node,
        string? list,
        string? kind,
        bool? large,
        string? after,
        CancellationToken cancellation
    ) =>
        !EnterpriseRoutes.Choice<UnitList>(list, out var wanted)
        || !EnterpriseRoutes.Choice<UnitKind>(kind, out var only)
            ? CommonRefusals.Invalid
            : await access.List(
                acting,
                node,
                async top =>
                {
                    var lines = await gaps.Units(
                        top.Path,
                        wanted ?? UnitList.A,
                        only,
                        large == true,
                        ListMark.Parse(after),
                        cancellation
                    );
                    return new UnitGapsView(lines, ListMark.Next(lines, static it => new ListMark(it.Path, it.Id)));
                },
                cancellation
            );

    private static Task<Answer<MemberGapsView>> Members(
        Acting acting,
        CoverageAccess access,
        GapLists gaps,
        string? node,
        string? after,
        CancellationToken cancellation
    ) =>
        access.List(
            acting,
            node,
            async top =>
            {
                var lines = await gaps.Members(top.Path, ListMark.Parse(after), cancellation);
                return new MemberGapsView(
                    [.. lines],
                    ListMark.Next(lines, static it => new ListMark(it.Path, it.Member!))
                );
            },
            cancellation
        );
}

/// <summary>The coverage of one kind of unit, of those that are 规模以上, or with neither of all.</summary>
internal sealed record CoverageRow(UnitKind? Kind, bool Large, Ratio Covered, Ratio Effective, Ratio Work);

/// <param name="Enterprises">On list A or B, each counted once.</param>
/// <param name="Branches">On list B beside the enterprises.</param>
internal sealed record GapCounts(long A, long B, long Enterprises, long Branches, long C);

/// <summary>A node's coverage, without names. <c>mayName</c>: the reader may open the lists behind it.</summary>
/// <param name="Quarter">The last whole one, such as <c>2026-Q3</c>.</param>
internal sealed record EffectiveCoverageView(
    string Node,
    string NodeName,
    DateTimeOffset At,
    bool MayName,
    string Quarter,
    CoverageRow[] Rows,
    GapCounts Gaps
);

internal sealed record UnitGapsView(UnitGap[] Items, string? Next);

internal sealed record BranchGapsView(BranchGap[] Items, string? Next);

internal sealed record MemberGapsView(MemberGap[] Items, string? Next);
