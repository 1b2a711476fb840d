namespace Grains.Core;

/// <summary>
/// The one chat of a branch, a group, a virtual branch or a life group, for everyone who takes part there: a room that
/// never closes, with a roster that is the membership of the moment (ADR 18). Its id follows from its node's.
/// </summary>
public static class Chat
{
    private const string Prefix = "chat-";

    public static bool Is(string id) => id.StartsWith(Prefix, StringComparison.Ordinal);

    public static string IdOf(string node) => Prefix + node;

    internal static string NodeOf(string chat) => chat[Prefix.Length..];
}
