using System.Reflection;

namespace Platform.Core;

/// <summary>What an organisation can do without. The names are stored; never rename one.</summary>
public enum OptionalPart
{
    /// <summary>The weekly reading, lessons, the quiz and the forum.</summary>
    Study,

    /// <summary>Classes, online courses and bases.</summary>
    Training,
    Dues,

    /// <summary>Elections of committees and to posts, and evaluations.</summary>
    Elections,

    /// <summary>The year's duties, the ledger, reports, bulletins and results.</summary>
    Records,

    /// <summary>Stars, audits, task books and secretaries' files.</summary>
    Assessment,

    /// <summary>Enterprises, coverage, instructors and enterprise contacts.</summary>
    Enterprises,

    /// <summary>The selection of secretaries.</summary>
    Recruitment,

    /// <summary>The service desk, agencies and appointments.</summary>
    Services,

    /// <summary>Activities, venues, projects and volunteering.</summary>
    Activities,
}

/// <summary>
/// Marks routes, scheduled work, desk lines or notices that stop while their part is off. With several parts they go on
/// while any is on. With none they never stop, which exempts one route from the mark of its class.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class PartOfAttribute(params OptionalPart[] parts) : Attribute
{
    public IReadOnlyList<OptionalPart> Parts => parts;
}

/// <summary>The switches at one moment.</summary>
public sealed class PartStates(IReadOnlyCollection<OptionalPart> switchedOff)
{
    public static PartStates AllOn { get; } = new([]);

    /// <summary>Those that do not run: switched off, or built on one that is.</summary>
    public OptionalPart[] Off => [.. Enum.GetValues<OptionalPart>().Where(part => !IsOn(part))];

    /// <summary>The part that this one is built on.</summary>
    public static OptionalPart? BaseOf(OptionalPart part) =>
        part switch
        {
            OptionalPart.Training => OptionalPart.Study,
            OptionalPart.Assessment => OptionalPart.Records,
            OptionalPart.Recruitment => OptionalPart.Enterprises,
            _ => null,
        };

    public bool IsOn(OptionalPart part) =>
        !switchedOff.Contains(part) && (BaseOf(part) is not { } below || IsOn(below));

    public bool Allows(PartOfAttribute? mark) => mark is null or { Parts: [] } || mark.Parts.Any(IsOn);

    /// <summary>Whether a feature's class runs, by its <see cref="PartOfAttribute"/>.</summary>
    public bool Runs(object feature) =>
        switchedOff.Count == 0 || Allows(feature.GetType().GetCustomAttribute<PartOfAttribute>());
}
