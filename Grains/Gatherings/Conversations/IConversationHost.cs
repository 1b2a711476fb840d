namespace Grains.Gatherings;

/// <summary>What a <see cref="Conversation"/> asks of the meeting, chat or group that holds it.</summary>
public interface IConversationHost
{
    /// <summary>Whether the room exists for this person at all.</summary>
    bool Knows(Actor actor);

    bool IsInside(string member);

    bool IsOfficer(Actor actor);

    /// <summary>Why somebody who is inside and not muted may not write now.</summary>
    Refusal? AuthorizeWrite(Actor author) => null;

    /// <summary>Adds to a new message what only this kind of room stores with it.</summary>
    Entry Complete(Entry message, Actor author) => message;

    /// <summary>Adds what follows from a new message here, such as points or calls to those it names.</summary>
    /// <param name="meant">See <see cref="Post.Meant"/>.</param>
    void Posted(Draft draft, Entry message, string[] meant) { }

    /// <inheritdoc cref="ITalk.EarnedBy"/>
    (string Rule, string Source)? EarnedBy(long seq) => null;
}
