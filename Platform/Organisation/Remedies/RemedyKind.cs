namespace Platform.Organisation;

/// <summary>What was taken back or put right. The names are stored; never rename one.</summary>
public enum RemedyKind
{
    // Decisions that can be appealed against, named as in DecisionKind
    Card,
    Certificate,
    Correction,
    Declaration,
    Dismissal,
    Dues,
    Enrolment,
    Lesson,
    Proposal,
    Stint,
    Transfer,

    /// <summary>The last step on the way to membership.</summary>
    Step,

    /// <summary>A transfer that an officer began for the member.</summary>
    Draft,

    /// <summary>The acceptance of a transfer.</summary>
    Acceptance,

    /// <summary>The finding that the member and a namesake are different people.</summary>
    Namesake,

    /// <summary>Dues that were noted on an activity card.</summary>
    CardDues,
    Grade,

    /// <summary>The count of an evaluation's paper forms.</summary>
    Count,

    /// <summary>The merge or dissolution of an organisation.</summary>
    Organisation,
}
