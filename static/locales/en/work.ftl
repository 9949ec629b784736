### Saved work: its status, and the links to it.

work-title = Your work
work-untitled = Untitled
work-saved = Saved
work-saved-in-story = Saved in your story
work-saved-hint = Saved in this browser. Click to see all your work.
work-not-saved = Not saved
work-refused = Your latest changes are not saved, because the browser's storage is full or blocked. Download your work before you close this page.
work-trial = Trial with { $settings }.
work-trial-hint = The new settings are not saved until you choose Keep or make another edit.
work-trial-keep = Keep
work-trial-discard = Discard
work-trial-kept = The trial’s settings are now part of your work.
work-download = Download your work
work-text-kept = This text is saved as a new item. The previous one is still in Your work.
work-both-kept = Another tab has also changed this item, so you are now editing a copy. Both versions are in Your work.
work-changed = Changed { $time }
work-changed-in-tab = Version from a second tab, changed { $time }
work-changed-in-import = Imported version, changed { $time }
work-changed-before-replacement = Version from before the code was replaced, changed { $time }
work-changed-unknown = Saved by an earlier version of netsplit
work-recent-designs = Your recent designs
work-show-all = See all your work
work-unavailable = This item cannot be opened
work-missing = It was deleted, or it is saved in another browser. If somebody sent you this address, ask them for the link from the Share button instead.
work-damaged = The copy in this browser is damaged. If you have exported your work, import that file.
