using Modules.Cases;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// The events that <see cref="ActivityHub"/> sends to its clients (docs/api/protocol.md). An event's name is that of its method in
/// camel case. The OpenAPI document describes the arguments, and the browser client's types are generated from it. A method's summary and
/// remarks, which say who gets it, become docs/api/reference.md.
/// </summary>
/// <remarks>
/// Nothing implements this interface, and the hub is no <c>Hub&lt;IActivityClient&gt;</c>: <see cref="Events"/> and
/// <see cref="FrameWriter"/> encode an event once, and the same bytes are written to every connection that gets it.
/// </remarks>
public interface IActivityClient
{
    /// <summary>
    /// New entries <c>m</c> of room <c>g</c>, with its epoch <c>e</c> and head <c>h</c>. <c>n</c> is <c>[expected, present,
    /// excused, inside]</c>, and <c>x</c> has the ranges that were left out.
    /// </summary>
    /// <remarks>The room.</remarks>
    Task Frame(FrameEvent frame);

    /// <summary>A new <c>snapshot</c> in place of frames.</summary>
    /// <remarks>A connection that is too far behind.</remarks>
    Task Resync(ResyncEvent resync);

    /// <summary>
    /// The <c>lines</c> of the roster that have changed, and its <c>counts</c>. A line has <c>droppedAt</c> while a seat is
    /// kept.
    /// </summary>
    /// <remarks>Subscribers.</remarks>
    Task Roster(RosterEvent roster);

    /// <summary>
    /// Seats by organisation, at most once a second: with <c>whole</c> all, otherwise those that changed. While
    /// <c>arriving</c>, offer no reminder.
    /// </summary>
    /// <remarks>Subscribers.</remarks>
    Task Units(UnitsEvent units);

    /// <summary>How many of a branch's members are online.</summary>
    /// <remarks>Subscribers.</remarks>
    Task Branch(BranchLive branch);

    /// <summary>
    /// Who is online and meeting in an organisation, and in each one directly below it, at most once a second. Each
    /// replaces the last.
    /// </summary>
    /// <remarks>Subscribers.</remarks>
    Task Participation(ParticipationLive participation);

    /// <summary>
    /// A <c>gathering</c> was <c>planned</c>, <c>opened</c>, summoned <c>again</c>, <c>closed</c> or <c>signed</c>. Its
    /// <c>mine</c> has no <c>presence</c>.
    /// </summary>
    /// <remarks>Its roster and officers.</remarks>
    Task News(NewsEvent news);

    /// <summary>
    /// An award of <c>points</c>, or its <c>reversal</c>, with the reason in <c>zh</c> and <c>en</c> and the day's sum in
    /// <c>today</c>.
    /// </summary>
    /// <remarks>The member's devices.</remarks>
    Task Points(PointsEvent points);

    /// <summary>A <c>consultation</c> has changed. It has no <c>entries</c> if only a read mark has moved.</summary>
    /// <remarks>Its parties.</remarks>
    Task Consultation(ConsultationPushView consultation);

    /// <summary>
    /// New messages in a chat, at most once a second. Add the <c>posts</c> after <c>head</c> to <c>GET
    /// /api/chats/unread</c>, and read that again on <c>recount</c>.
    /// </summary>
    /// <remarks>The chat's members, but no tokens.</remarks>
    Task Posted(PostedEvent posted);

    /// <summary>
    /// Something has changed, so reload what <c>kind</c> and <c>id</c> name. A branch has at most one a second.
    /// </summary>
    /// <remarks>The member concerned, or a branch's subscribers.</remarks>
    Task Notice(Notice notice);

    /// <summary>
    /// A study item is <c>new</c>, <c>changed</c>, <c>urgent</c> or <c>gone</c>. Drop your copy of one that is gone.
    /// </summary>
    /// <remarks>Its audience.</remarks>
    Task Study(StudyEvent study);

    /// <summary>Up to 20 reflections on an item that are new, hidden or restored. A busy node collects them for up to about 5 s.</summary>
    /// <remarks>Subscribers.</remarks>
    Task Reflections(ReflectionsEvent reflections);

    /// <summary>All <c>open</c> microphones, whenever one changes.</summary>
    /// <remarks>Listeners.</remarks>
    Task Microphones(MicrophonesEvent microphones);

    /// <summary>Sound packets in base64.</summary>
    /// <remarks>Listeners in the form <c>text</c>.</remarks>
    Task Sound(byte[] packets);

    /// <summary>The connection is about to be closed, with a <c>code</c> and <c>returnAfterMs</c>.</summary>
    /// <remarks>That connection.</remarks>
    Task Bye(ByeEvent bye);
}
