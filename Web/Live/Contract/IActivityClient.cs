using Modules.Cases;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// The events that <see cref="ActivityHub"/> sends to its clients (docs/api/protocol.md). An event's name is that of its method in
/// camel case. The OpenAPI document describes the arguments, and the browser client's types are generated from it.
/// </summary>
/// <remarks>
/// Nothing implements this interface, and the hub is no <c>Hub&lt;IActivityClient&gt;</c>: <see cref="Events"/> and
/// <see cref="FrameWriter"/> encode an event once, and the same bytes are written to every connection that gets it.
/// </remarks>
public interface IActivityClient
{
    Task Frame(FrameEvent frame);
    Task Resync(ResyncEvent resync);
    Task Roster(RosterEvent roster);
    Task Units(UnitsEvent units);

    /// <summary>The number of a branch's members who are online has changed.</summary>
    Task Branch(BranchLive branch);

    /// <summary>Who is online and meeting in an organisation, and in each one directly below it.</summary>
    Task Participation(ParticipationLive participation);
    Task News(NewsEvent news);
    Task Points(PointsEvent points);

    /// <summary>A consultation to which the member is a party has changed.</summary>
    Task Consultation(ConsultationPushView consultation);
    Task Posted(PostedEvent posted);

    /// <summary>Something that the member can see has changed, and the page should reload it.</summary>
    Task Notice(Notice notice);
    Task Study(StudyEvent study);
    Task Reflections(ReflectionsEvent reflections);
    Task Microphones(MicrophonesEvent microphones);

    /// <summary>Sound packets in base64, for a connection that takes no binary messages.</summary>
    Task Sound(byte[] packets);
    Task Bye(ByeEvent bye);
}
