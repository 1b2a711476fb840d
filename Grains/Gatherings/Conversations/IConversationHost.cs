namespace Grains.Gatherings;

/// <summary>
/// Implemented by a meeting, chat or discussion group to tell its <see cref="Conversation"/> (the shared messaging
/// logic) who is there and who moderates, and to add its own handling of new messages.
/// </summary>
public interface IConversationHost
{
    /// <summary>Whether this person may know that the room exists.</summary>
    bool IsVisibleTo(Actor actor);

    bool IsInside(string member);

    bool IsOfficer(Actor actor);

    /// <summary>Returns the refusal if an author who is inside and not muted still may not write now.</summary>
    Refusal? AuthorizeWrite(Actor author) => null;

    /// <summary>Adds the fields that only this kind of room stores with a new message.</summary>
    Entry Complete(Entry message, Actor author) => message;

    /// <summary>Adds a new message's side effects, such as points or notifications, to the commit.</summary>
    /// <param name="meant">The ids that the author chose where several people share a mentioned name.</param>
    void Posted(UnitOfWork work, Entry message, string[] meant) { }

    /// <summary>The rule and source under which the message earned points, for reversing them. Null if none.</summary>
    (string Rule, string Source)? EarnedBy(long seq) => null;
}
