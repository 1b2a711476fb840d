namespace Modules.Meetings;

/// <summary>What moderation, notices and search need to know about the threads of study items and forum topics.</summary>
public interface IThreadSource
{
    /// <summary>Selects the node of a topic.</summary>
    Sql TopicNode(Sql topic);

    /// <summary>Selects the title of a topic whose opening post is still shown.</summary>
    Sql TopicTitle(Sql topic);

    /// <summary>Selects the seq of the top-level post under which a post stands.</summary>
    Sql Root(Sql thread, Sql seq);

    /// <summary>
    /// Selects for each hidden post of the member its thread's id, title, node and node name, and the seq that hid it.
    /// </summary>
    Sql HiddenPosts(string member);

    /// <summary>A table with its <c>where</c>, cheap to ask, that has a row if <see cref="HiddenPosts"/> may have one.</summary>
    Sql HiddenRows(string member);
}
