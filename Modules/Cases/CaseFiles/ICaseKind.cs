namespace Modules.Cases;

/// <summary>The names are stored; never rename one.</summary>
public enum CaseKind
{
    Appeal,
    Service,
    Mediation,
    Suggestion,
    Joint,
    NoShow,
}

internal static class CaseKinds
{
    /// <summary>A condition on the case <c>c</c>: it does not rest because the service desk is switched off.</summary>
    public static Sql IsOn => $"not (c.kind in ('Service', 'NoShow') and {PartSwitches.IsOff(OptionalPart.Services)})";
}

/// <summary>
/// A kind of case. The engine finds it by this mark, and runs its steps, clocks, desks and readers. A feature adds:
/// <list type="number">
/// <item>a class with this interface and <see cref="IFeature"/>. The engine is made of the kinds, so this class cannot ask for the engine;</item>
/// <item>a service that files with <see cref="CaseService.File"/>, and takes steps of its own with <see cref="CaseService.Act"/>;</item>
/// <item>tables for what only it knows, by the id of the case, and a route that reads them for whom <see cref="CaseService.Open"/> lets in.</item>
/// </list>
/// <c>Appeals</c> shows all three.
/// </summary>
public interface ICaseKind
{
    CaseKind Kind { get; }

    CaseTerms Terms { get; }

    /// <summary>
    /// One of the engine's steps has been taken in <paramref name="file"/>, by a person or by the clock, and is not committed yet. The
    /// kind may go on in the file, add statements to the commit, or refuse what a person asked for.
    /// </summary>
    Task<Changes> After(CaseStep taken, CaseFile file) => Task.FromResult(new Changes());

    /// <summary>Whether the caller, who takes part with an account, has lost the right to read it.</summary>
    Task<bool> Hides(CaseFile file) => Task.FromResult(false);

    /// <summary>A member who takes part without having asked for it, and withholds their name from the caller at the desk.</summary>
    Task<string?> Withholds(CaseFile file) => Task.FromResult<string?>(null);
}

/// <summary>In what the cases of one kind differ from others.</summary>
/// <param name="Roles">
/// The posts that make up a desk. None: the parties are among themselves, and nothing is audited.
/// </param>
public sealed record CaseTerms(Role[] Roles)
{
    /// <summary>Where an uninvolved officer holds this post at the desk, the case is theirs from the start.</summary>
    public Func<Role, bool>? First { get; init; }

    /// <summary>For accepting or declining, where that has a limit of its own.</summary>
    public Limit? AcceptWithin { get; init; }

    /// <summary>
    /// For taking an answer or a declined case up a level directly. Null: only the second 没解决 does that.
    /// </summary>
    public Limit? RaiseWithin { get; init; }

    /// <summary>
    /// An answer comes to one of these. They are stored, and the client has words for them. None: it is text alone.
    /// </summary>
    public string[] Outcomes { get; init; } = [];

    /// <summary>
    /// The outcome that promises something by a day. The case stays on the desk, with that day as its deadline.
    /// </summary>
    public string? Promise { get; init; }

    /// <summary>Why one of several owners can't withdraw it. Null: any of them can.</summary>
    public Refusal? Shared { get; init; }

    /// <summary>Steps of the engine that nobody can ask for in this kind.</summary>
    public CaseStep[] Without { get; init; } = [];

    /// <summary>
    /// An officer whom the filer names later loses the case, like one named at filing. Elsewhere a name is mostly a
    /// greeting.
    /// </summary>
    public bool BarsLater { get; init; }

    /// <summary>
    /// What is not for all is read only by the officer who has the case. A colleague may be a side that nobody has
    /// named.
    /// </summary>
    public bool Confides { get; init; }

    /// <summary>
    /// At its deadline it closes as <see cref="CaseEnding.Lapsed"/>, and does not go to the level above.
    /// </summary>
    public bool Lapses { get; init; }
}
