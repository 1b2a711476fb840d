namespace Modules.Cases;

/// <summary>A report on a reader's list. It says nothing of the content, because reading that goes into the register.</summary>
/// <param name="Due">The last day for the next step.</param>
/// <param name="Register">Only for the desk above, which reads this and nothing else.</param>
internal sealed record DisclosureLine(
    string Id,
    string Label,
    string Desk,
    DateOnly Day,
    DisclosureState State,
    DateOnly? Due,
    bool Late,
    bool Unread,
    RegisterLine[]? Register
);

/// <summary>A new reader of the desk, and how many earlier reports can be handed over to them.</summary>
internal sealed record NewReader(string Member, string Name, int Reports);

/// <summary>What a reader finds after unlocking: the earliest deadline first, and within a day in random order.</summary>
/// <param name="Below">Those of the desks below.</param>
internal sealed record DisclosureList(DisclosureLine[] Own, DisclosureLine[] Below, NewReader[] NewReaders);

/// <summary>A report as its desk reads it.</summary>
/// <param name="Reporter">Empty where the report is anonymous.</param>
internal sealed record DisclosureView(
    string Id,
    string Label,
    DisclosureState State,
    DateOnly Day,
    string Unit,
    string[] Names,
    string Reporter,
    string Contact,
    DisclosureText[] Texts,
    string[] Pictures,
    string Sheet,
    DateOnly PassOnBy,
    DateOnly DecideBy,
    DateOnly? AnswerBy,
    DateOnly? DestroyOn,
    RegisterLine[] Register
)
{
    internal static DisclosureView From(Disclosure it) =>
        new(
            it.Id,
            it.Label,
            it.File.State,
            it.Day,
            it.File.Accused.UnitName,
            it.File.Accused.Names,
            it.File.Reporter,
            it.File.Contact,
            [.. it.File.Texts.Where(static text => !text.Waiting)],
            [.. it.File.Pictures.Where(static picture => !picture.Waiting).Select(static picture => picture.Id)],
            it.File.Sheet,
            it.File.PassOnBy,
            it.File.DecideBy,
            it.File.AnswerBy,
            it.DestroyOn,
            [.. it.File.Register]
        );
}

/// <summary>Somebody of a name that stands in a report.</summary>
[method: ExplicitConstructor]
internal sealed record CheckedPerson(string Name, string Branch, Category Category, DateOnly? Joined, string? Phone);

/// <summary>A step of the desk. Sent again with the same id, it is done once.</summary>
/// <param name="Text">For the reporter, or the fact sheet.</param>
/// <param name="Node">The body in the hub that a report is passed on to.</param>
/// <param name="Body">Or the name of one outside, which gets the fact sheet.</param>
internal sealed record DeskStep(
    string? RequestId,
    DeskAct? Act,
    [Optional, Text(4_000, Lines = true)] string? Text,
    [Optional] string? Node,
    [Optional, Text(DisclosureRules.MaxLine)] string? Body
)
{
    /// <summary>Never printed.</summary>
    public override string ToString() => nameof(DeskStep);
}
