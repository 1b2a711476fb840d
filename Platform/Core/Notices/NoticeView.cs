namespace Platform.Core;

/// <summary>Something that ended or was decided.</summary>
/// <param name="Id">Tells it apart in the list; of a message <c>g-…/17</c>.</param>
public sealed record NoticeView(NoticeKind Kind, string Id, string Node, string NodeName, DateTimeOffset At)
{
    /// <summary>The member has read it on no device.</summary>
    public bool New { get; init; }

    /// <summary>Topic of the gathering or consultation, name of the chat.</summary>
    public string? Title { get; init; }

    /// <summary>Of a planned gathering; from when on a second factor is required.</summary>
    public DateTimeOffset? OpensAt { get; init; }

    /// <summary>What a training notice says.</summary>
    public TrainingNoticeKind? Training { get; init; }

    /// <summary>What a notice about an activity, a project or a stint says.</summary>
    public ActivityNews? Activity { get; init; }

    /// <summary>What a notice about a contract change, a selection or an attestation says.</summary>
    public ContactNews? Contact { get; init; }

    /// <summary>What a notice about an election or evaluation says.</summary>
    public ElectionNews? Election { get; init; }

    /// <summary>Of a case: its kind, and for the member who filed it also its state, as in <c>Appeal.Answered</c>.</summary>
    public string? Variant { get; init; }

    /// <summary>Of a term.</summary>
    public Role? Role { get; init; }

    /// <summary>Who gave the code, empty for the operator; the device, as it called itself; who said the message.</summary>
    public string? Name { get; init; }

    /// <summary>Of a hidden message.</summary>
    public VerdictState? Verdict { get; init; }

    /// <summary>Why it was hidden, or the answer to a dispute.</summary>
    public string? Why { get; init; }

    /// <summary>The client's path that the notice opens, where the id alone does not say it.</summary>
    public string? To { get; init; }
}
