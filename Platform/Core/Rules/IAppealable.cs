using System.Text.Json.Serialization;

namespace Platform.Core;

/// <summary>What can be appealed against. The names are stored; never rename one.</summary>
public enum DecisionKind
{
    // Made outside the hub, and typed in
    /// <summary>处分</summary>
    Sanction,

    /// <summary>鉴定</summary>
    Appraisal,
    Other,

    // Made in the hub
    Dismissal,
    Grade,
    Certificate,
    Transfer,
    Card,
    Dues,
    Correction,
    Lesson,
    Vote,
    Approval,
    Development,
    Enrolment,
    Stint,
    Proposal,
    Exclusion,
    Declaration,
    Selection,
    Roster,
    VoidMeeting,
    WithdrawnReview,

    /// <summary>An organisation's own figures of one month on the page 参与. It is typed in, and nobody decided it.</summary>
    Participation,
}

/// <summary>A decision about a member.</summary>
/// <param name="Id">Names it to the feature that made it; empty for one that was typed in.</param>
/// <param name="Node">Where it was made, or the lowest node at which it can have been.</param>
/// <param name="What">A name, or a word of the feature such as a post or a grade.</param>
/// <param name="Reason">What the member was told.</param>
/// <param name="Decider">The member who made it, where the hub still knows.</param>
[method: ExplicitConstructor]
public sealed record Decision(
    DecisionKind Kind,
    [property: JsonIgnore] string Id,
    [property: JsonIgnore] string Node,
    DateTimeOffset At,
    string What,
    string Reason,
    [property: JsonIgnore] string? Decider
)
{
    /// <summary>The same thing decided again is another decision.</summary>
    public string Key => $"{Kind}.{Id}.{At.Ms()}";

    /// <summary>Others who took part in it, such as the people at a meeting. None of them reviews it.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> TookPart { get; init; } = [];

    /// <summary>
    /// For features that keep the decider in the audit alone: who last did this, with this subject and detail.
    /// </summary>
    public static Sql LastActor(string action, Sql subject, Sql detail) =>
        $"(select a.actor from audit a where a.subject = {subject} and a.action = {action} and a.detail = {detail} order by a.id desc limit 1)";
}

/// <summary>
/// A feature whose decisions can be appealed against with one tap. The appeals find it by this mark. What it answers is committed with
/// the reviewer's step, and writes no audit line of its own: that would stand at the member's branch.
/// </summary>
public interface IAppealable
{
    DecisionKind Kind { get; }

    /// <summary>The decisions against the member that still stand, however old.</summary>
    Task<IReadOnlyList<Decision>> Against(string member);

    /// <summary>
    /// Puts back what the decision took away, or opens again what it refused. <see cref="CommonRefusals.AppealUndo"/> where
    /// something else stands there now.
    /// </summary>
    Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now);

    /// <summary>
    /// Lets a decision hold again that was undone while it was suspended. Null where the feature can't do that, and
    /// then no suspension is offered.
    /// </summary>
    Changes? Redo(Decision decision, string member, DateTimeOffset now) => null;

    /// <summary>
    /// Whether this officer could have made the decision, and so may withdraw it without an appeal. Never for what a vote
    /// decided. The kind and the path are those of the decision's node.
    /// </summary>
    Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) => Task.FromResult(false);
}
