using Grains.Organisation;
using Storage;

namespace Grains.Study;

public sealed class StudyPointOrigin : IFeature, IPointOrigin
{
    public Sql Title(Sql id) => StudyNoticeTarget.TitleOf(id);
}
