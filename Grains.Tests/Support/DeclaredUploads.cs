using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Modules;
using Platform.Core;
using Platform.Storage;

namespace Grains.Tests.Support;

internal static class DeclaredUploads
{
    public static readonly IUploadUse[] All =
    [
        .. Features
            .Implementing<IFeature>(HubModules.Types)
            .Where(typeof(IUploadUse).IsAssignableFrom)
            .Select(Activator.CreateInstance)
            .Cast<IUploadUse>(),
    ];

    public static CleanUp CleanUp(HubDatabase database, MediaStore media)
    {
        var guard = new ClockGuard(
            database,
            Options.Create(new ClockOptions()),
            TestDate.Clock,
            NullLogger<ClockGuard>.Instance
        );
        return new(database, media, All, new DeletionGuard(database, guard, NullLogger<DeletionGuard>.Instance));
    }
}
