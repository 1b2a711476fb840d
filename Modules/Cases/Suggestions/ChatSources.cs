using Grains.Gatherings;

namespace Modules.Cases;

/// <summary>The chat messages that suggestions were made from.</summary>
internal sealed class ChatSources(HubDatabase database, ChatQueries chats, LogQueries messages) : IFeature
{
    /// <summary>The message as it reads now; null if the member cannot see it.</summary>
    internal async Task<Entry?> Message(string member, string chat, long? at) =>
        at is { } seq
        && await chats.GetJoinedAt(chat, member, default) is { } since
        && await messages.FindEntry(chat, seq) is { Kind: EntryKind.Message } message
        && message.At >= since
        && await messages.Edits(chat, seq) is (false, var edits)
            ? edits.Aggregate(message, static (it, edit) => it.ChangedBy(edit))
            : null;

    /// <summary>
    /// Whether the suggestion is from a message that the member no longer sees. One that others were merged into has
    /// followers from elsewhere.
    /// </summary>
    internal async Task<bool> IsGone(string member, string suggestion) =>
        await database.First<(string Chat, long Seq)?>(
            $"select chat, seq from case_suggestion where file = {suggestion} and chat is not null"
        )
            is var (chat, seq)
        && await Message(member, chat, seq) is null
        && await database.First<string>($"select file from case_suggestion where merged_into = {suggestion}") is null;
}
