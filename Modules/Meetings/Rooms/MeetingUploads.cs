namespace Modules.Meetings;

/// <summary>A meeting's slides and recording. The recording of a trial is not kept.</summary>
internal sealed class MeetingUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Slide, MediaPurpose.Sound, MediaPurpose.Screen];

    public IEnumerable<Sql> References =>
        [
            $"slide e where e.small = m.id",
            $"slide e where e.large = m.id",
            $"gathering e where m.purpose in ('Sound', 'Screen') and e.id = m.gathering and e.trial = 0",
        ];
}
