using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>Asks for a mediation between two sides. In a labour case the first is the worker and the second the employer.</summary>
/// <param name="Node">The body that is to mediate.</param>
/// <param name="Own">The caller's side, whose name may be left out. Absent where an officer raises it for others.</param>
/// <param name="AroseOn">Makes it a labour case: the day on which the worker learned of the wrong.</param>
internal sealed record RaiseMediation(
    string? RequestId,
    string? Node,
    [Text(CaseFile.MaxName)] string? Subject,
    [Text(CaseFile.MaxText, Lines = true)] string? Text,
    [Optional] string? Own,
    [Optional, Text(100)] string? First,
    [Optional, Text(100)] string? Second,
    [Optional] DateOnly? AroseOn
);

/// <summary>The steps that only a mediation has.</summary>
internal enum MediationStep
{
    // The desk
    /// <summary>Lets a side in, by its account or by a code.</summary>
    Invite,
    Visit,

    // A side
    Join,

    /// <summary>The worker lets the employer learn their name.</summary>
    Name,

    /// <summary>Agrees to 30 more days.</summary>
    Extend,
    Accept,

    // Both
    Propose,
    End,
}

/// <param name="Side">Who is invited or was visited; for a visit to both, <see cref="Readers.All"/>.</param>
/// <param name="Code">For a side without an account, made by the mediator's device.</param>
/// <param name="Day">Of a visit.</param>
/// <param name="Version">Of the agreement that is accepted.</param>
internal sealed record TakeMediationStep(
    string? RequestId,
    [property: JsonRequired] MediationStep Step,
    [Optional, Text(4_000, Lines = true)] string? Text,
    [Optional] string? Side,
    [Optional] string? Member,
    [Optional] string? Code,
    [Optional] DateOnly? Day,
    [Optional] int? Version,
    [Optional] AgreedDate[]? Dates
);

/// <summary>By when something in an agreement is to be done.</summary>
[method: ExplicitConstructor]
internal sealed record AgreedDate(DateOnly Day, [Text(100)] string What);

/// <summary>How a side comes to the case.</summary>
internal enum SideAccess
{
    None,
    Code,
    Account,
}

internal sealed record MediationSide(string Side, SideAccess Access, bool WantsMoreTime);

/// <param name="ArbitrationFrom">When 15 calendar days have passed; absent once there is an agreement.</param>
/// <param name="ArbitrationUntil">The last day of the one-year limit.</param>
/// <param name="IsNamed">The employer may know the worker's name.</param>
internal sealed record LabourView(DateTimeOffset? ArbitrationFrom, DateOnly ArbitrationUntil, bool IsNamed);

/// <summary>What the page of a mediation shows beside the case.</summary>
/// <param name="May">The steps that the reader can take now.</param>
internal sealed record MediationView(
    MediationStep[] May,
    MediationSide[] Sides,
    Accord? Agreement,
    IReadOnlyList<AgreedDate> Dates,
    LabourView? Labour
);

/// <summary>A body that could mediate.</summary>
internal sealed record MediatingBody(string Id, CaseReadership Readership);

/// <param name="Bodies">The nearest first.</param>
/// <param name="ForOthers">The reader can raise one without being a side.</param>
internal sealed record MediationChoices(MediatingBody[] Bodies, bool ForOthers);

/// <summary>A member who has the name of a side.</summary>
[method: ExplicitConstructor]
internal sealed record Namesake(string Member, string Name, string NodeName);
