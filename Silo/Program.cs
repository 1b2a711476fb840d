using Silo.Commands;
using Web.Gatherings;

// The hub starts itself once more to draw slides.
return args is [SlideDrawer.Argument] ? SlideDrawer.Run() : await CommandLine.RunAsync(args);
