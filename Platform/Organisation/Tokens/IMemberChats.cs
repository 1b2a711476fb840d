namespace Platform.Organisation;

/// <summary>The chats in which a member takes part.</summary>
public interface IMemberChats
{
    Task<IEnumerable<BotChat>> GetAll(string member, CancellationToken cancellation);
}

/// <summary>A node with a chat. The chat's id is <c>chat-</c> and the node's.</summary>
public sealed record BotChat(string Node, string Name);
