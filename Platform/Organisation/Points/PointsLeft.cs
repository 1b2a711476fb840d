namespace Platform.Organisation;

/// <summary>Something that a member can do today, and that earns by a rule.</summary>
/// <param name="Times">How many awards it can give; null if only the rule limits them.</param>
/// <param name="Target">The meeting, study item or lesson to begin with.</param>
public sealed record PointChance(string Rule, int? Times, string? Target = null, string? Title = null);

/// <summary>Says what there is to do today. It need not know the caps.</summary>
public interface IPointChances
{
    Task<IReadOnlyList<PointChance>> Today(Actor actor, DateOnly today, CancellationToken cancellation);
}

/// <summary>A way to earn up to <paramref name="Left"/> more points today, <paramref name="Each"/> at a time.</summary>
public sealed record EarningOption(
    string Rule,
    string Zh,
    string En,
    int Each,
    int Left,
    string? Target,
    string? Title
);

/// <summary>What a member can still earn today. <paramref name="Left"/> is all ways together, within the caps they share.</summary>
public sealed record EarnableToday(int Left, EarningOption[] Ways);

/// <summary>Applies the ledger's caps to what there is to do.</summary>
public sealed class PointsLeft(
    IEnumerable<IPointChances> sources,
    ILedgerStore ledger,
    PartSwitches parts,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public async Task<EarnableToday> Today(Actor actor, CancellationToken cancellation)
    {
        if (Rights.Authorize(actor.Category, actor.Relation, Right.EarnPoints) is not null)
        {
            return new EarnableToday(0, []);
        }

        var today = calendar.DateOf(clock.Now());
        var rules = await ledger.Rules(cancellation);
        var day = await ledger.Day(actor.Member, today, cancellation);
        var ways = new List<EarningOption>();
        var capsLeft = new Dictionary<string, int>();
        foreach (var chance in await Chances(actor, today, cancellation))
        {
            if (Caps.RuleOn(rules, chance.Rule, today) is not { } rule)
            {
                continue;
            }

            var capLeft = Caps.Left(rule, day) ?? PointRules.DayTotalCap;
            var times = await TimesLeft(actor.Member, rule, chance, cancellation);
            var left = Math.Min(capLeft, (times * rule.Points) ?? capLeft);
            if (left > 0)
            {
                capsLeft[PointRules.CapOf(rule.Id)] = capLeft;
                ways.Add(new EarningOption(rule.Id, rule.Zh, rule.En, rule.Points, left, chance.Target, chance.Title));
            }
        }

        var together = ways.GroupBy(static it => PointRules.CapOf(it.Rule))
            .Sum(sharing => Math.Min(capsLeft[sharing.Key], sharing.Sum(static it => it.Left)));
        return new EarnableToday(
            Math.Clamp(PointRules.DayTotalCap - Caps.Sum(day), 0, together),
            // A meeting does not wait, so it comes first.
            [.. ways.OrderBy(static it => PointRules.PartOf(it.Rule) == OptionalPart.Study)]
        );
    }

    private async Task<List<PointChance>> Chances(Actor actor, DateOnly today, CancellationToken cancellation)
    {
        var switches = await parts.Read(cancellation);
        var chances = new List<PointChance>();
        foreach (var source in sources)
        {
            chances.AddRange(await source.Today(actor, today, cancellation));
        }

        return chances.FindAll(it => PointRules.PartOf(it.Rule) is not { } part || switches.IsOn(part));
    }

    private async Task<int?> TimesLeft(
        string member,
        PointRule rule,
        PointChance chance,
        CancellationToken cancellation
    )
    {
        if (rule.PerSource is not { } max || chance.Target is not { } source)
        {
            return chance.Times;
        }

        return Math.Min(chance.Times ?? max, max - await ledger.CountInGroup(member, rule.Id, source, cancellation));
    }
}
